/** The worker thread of printing.ts. It prints one file and ends. */

import { parentPort, workerData } from 'node:worker_threads'
import { KeeperError } from '../../base/errors.js'
import { type PrintAnswer, type PrintJob, printNow } from './printing.js'

function answer(job: PrintJob): PrintAnswer {
  try {
    return printNow(job)
  } catch (error) {
    if (error instanceof KeeperError) return { refusal: error.message }
    throw error
  }
}

parentPort?.postMessage(answer(workerData))
