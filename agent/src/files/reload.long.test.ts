import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { afterAll, test } from 'vitest'
import { signal } from '../system/proc.js'
import { Workers } from './reload.js'

const groups: number[] = []
afterAll(() => {
  for (const pid of groups) signal(-pid, 'SIGKILL')
})

/** Starts a program that prints a line when it is ready. Returns a function that reloads it. */
async function started(command: string, ...args: string[]) {
  const child = spawn(command, args, { detached: true, stdio: ['ignore', 'pipe', 'inherit'] })
  const pid = child.pid as number
  groups.push(pid)
  await once(child.stdout, 'data')
  const workers = new Workers()
  return async () => {
    const watch = workers.watch(pid, 'SIGHUP')
    signal(pid, 'SIGHUP')
    return { ...(await watch.outcome(new AbortController().signal)), expectsWorkers: watch.expectsWorkers }
  }
}

/** A master in Python with three workers. `fork(s)` starts one that lives for s seconds. */
const master = (onReload: string) => [
  '-uc',
  `import os, signal, time
def fork(seconds=600):
    pid = os.fork()
    if pid == 0:
        time.sleep(seconds)
        os._exit(0)
    return pid
def replace():
    old, workers[:] = workers[:], [fork() for _ in workers]
    for pid in old: os.kill(pid, 9)
workers, reloads = [fork() for _ in range(3)], []
def reload(*_):
    reloads.append(1)
    ${onReload}
signal.signal(signal.SIGHUP, reload)
print('ready')
while True: time.sleep(1)`,
]

test.concurrent('a master that has replaced its workers once has refused a reload if it does not', async ({
  expect,
}) => {
  // At the third signal its new worker ends soon, as one that cannot bind its port.
  const reload = await started('python3', ...master('replace() if len(reloads) < 3 else fork(0.5)'))
  expect(await reload()).toEqual({ state: 'seen', expectsWorkers: false })
  expect(await reload()).toEqual({ state: 'seen', expectsWorkers: true })
  expect(await reload()).toMatchObject({ state: 'refused', why: expect.stringContaining('no new worker within 20 s') })
})

// The old workers get SIGUSR1, close their listener, and serve on.
const listening = `import socket
listener = socket.create_server(('127.0.0.1', 0))
signal.signal(signal.SIGUSR1, lambda *_: listener.close())
`
const withListener = (onReload: string) =>
  master(onReload).map((text) => text.replace('def fork', `${listening}def fork`))

test.concurrent('new workers count once the old ones stop listening, also behind a wrapper', async ({ expect }) => {
  const wrapper = `python3 "$@" & trap "kill -HUP $!" HUP; while :; do wait; done`
  const onReload = '[fork() for _ in range(3)]; [os.kill(pid, signal.SIGUSR1) for pid in workers]'
  const reload = await started('sh', '-c', wrapper, 'sh', ...withListener(onReload))
  expect(await reload()).toMatchObject({ state: 'seen' })
})

test.concurrent('a new worker that loads for 4 s and then ends is a refusal, as in HAProxy 3.1', async ({ expect }) => {
  const reload = await started('python3', ...withListener('replace() if len(reloads) < 2 else fork(4)'))
  expect(await reload()).toMatchObject({ state: 'seen' })
  expect(await reload()).toMatchObject({ state: 'refused' })
})

test.concurrent.for([
  ['keeps its workers', 'python3', ...master('pass')],
  ['adds workers while the old ones listen on', 'python3', ...withListener('[fork() for _ in range(3)]')],
  ['forks for one new client, as PostgreSQL', 'python3', ...master('fork()')],
  ['is a shell that sleeps', 'sh', '-c', 'trap : HUP; echo; while :; do sleep 600 & wait; done'],
  ['is a shell with short subshells', 'sh', '-c', 'trap : HUP; echo; while :; do x=$(sleep 0.3; :); done'],
])('a program that %s gives no evidence, and refuses nothing', async ([, command, ...args], { expect }) => {
  const reload = await started(command, ...args)
  expect([await reload(), await reload()]).toEqual(Array(2).fill({ state: 'unseen', expectsWorkers: false }))
})
