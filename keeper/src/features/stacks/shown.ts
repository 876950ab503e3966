/** Prepares stacks and exits for clients: it masks secrets, then truncates. */

import type { Plain } from '@keeper/proto'
import { KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { type Masking, maskedText } from '../../session/wire/free-text.js'

export function shownStack(stack: Plain.ProcessStack, masking: Masking): Plain.ProcessStack {
  // `masking` is an error if the secrets cannot be decrypted here. No text of the process may then be shown.
  if (masking instanceof KeeperError) return { ...stack, kind: '', threads: [], error: maskedText('', masking) }
  const shown = (text: string): string => maskedText(text, masking).slice(0, limits.stackNameChars)
  const threads: Plain.StackThread[] = []
  let chars = 0
  for (const { count, frames, omittedFrames } of stack.threads) {
    if (chars > limits.stackChars) break
    const kept = frames
      .slice(0, limits.stackFramesMax)
      .map(({ name, file, line }) => ({ name: shown(name), file: shown(file), line }))
    threads.push({ count, frames: kept, omittedFrames: omittedFrames + frames.length - kept.length })
    chars += JSON.stringify(threads.at(-1)).length
  }
  return {
    ...stack,
    threads,
    omittedThreads: stack.omittedThreads + stack.threads.length - threads.length,
    error: maskedText(stack.error, masking).slice(0, limits.reasonBytesMax),
  }
}

export const shownExit = (exit: Plain.KeptExit, masking: Masking): Plain.KeptExit => ({
  ...exit,
  reason: maskedText(exit.reason, masking),
  // Mask line by line, because the agent may have truncated any line in the middle of a secret.
  log:
    masking instanceof KeeperError
      ? maskedText('', masking)
      : exit.log.replace(/.+/g, (line) => masking?.text(line) ?? line),
  ...(exit.stack && { stack: shownStack(exit.stack, masking) }),
})
