/** Prints the file of a process. A large one is rewritten in a thread, because its agent must keep its sessions. */

import { hash } from 'node:crypto'
import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { RenderedText } from '@keeper/agent'
import { encodeText } from '../../base/codec.js'
import { invalidArgument } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { threadFile } from '../../base/thread-file.js'
import type { Syntax } from '../formats/syntax.js'
import { essenceOf } from '../rewrite/essence.js'
import { isInOwnFormat, type PrintOptions, printFile } from '../rewrite/print-file.js'
import type { Json } from '../text/json.js'
import { sourceText } from '../text/text.js'

export interface PrintJob extends Required<PrintOptions> {
  readonly file: string
  readonly value: Json
  readonly syntax: Syntax | undefined
}

export type PrintAnswer = RenderedText | { readonly refusal: string }

export function printNow({ file, value, syntax, ...options }: PrintJob): RenderedText {
  const text = printFile(file, value, syntax, options)
  if (!syntax?.isSource || !isInOwnFormat(file, value, syntax)) return { text }
  return { text, essence: hash('sha256', essenceOf({ format: syntax.format, text: sourceText(encodeText(text)) })) }
}

/** Rejects with E_INVALID_ARGUMENT if the format cannot hold the value. */
export async function printed(job: PrintJob): Promise<RenderedText> {
  const { file, value, syntax, isFilled, pointer } = job
  const isParsed = syntax && (isFilled || pointer !== '') && isInOwnFormat(file, value, syntax)
  if (!isParsed || (syntax.spelling?.length ?? 0) <= limits.spellingBytesMax) return printNow(job)
  const worker = new Worker(threadFile(import.meta.url, 'print-thread'), {
    workerData: job,
    resourceLimits: { maxOldGenerationSizeMb: limits.spellingHeapMegabytes },
  })
  const [answer] = (await once(worker, 'message')) as [PrintAnswer]
  if ('refusal' in answer) throw invalidArgument(answer.refusal)
  return answer
}
