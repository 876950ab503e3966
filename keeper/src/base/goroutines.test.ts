import { pprofOf } from '@keeper/proto/wire'
import { expect, test } from 'vitest'
import { readGoroutines } from './goroutines.js'

test("a goroutine of gRPC that calls any standard package comes after the program's own", () => {
  const names = [
    'runtime.gopark',
    'bytes.(*Buffer).ReadFrom',
    'google.golang.org/grpc/internal/transport.reader',
    'main.lock',
  ]
  const frames = names.map((name) => [name, 'file.go', 1])
  const stacks = [
    [[0, 1, 2], 5],
    [[0, 3], 1],
  ]
  const threads = readGoroutines(pprofOf({ kind: 'goroutine', frames, stacks, samples: 6, durationMs: 0, pauseMs: 0 }))
  expect(threads.map(({ frames }) => frames.at(-1).name)).toEqual([names[3], names[2]])
})
