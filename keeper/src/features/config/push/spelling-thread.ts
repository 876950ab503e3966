/** The worker thread of spellings.ts. It answers each job with its syntax. */

import { parentPort } from 'node:worker_threads'
import { type SpellingJob, syntaxOfJob } from '../../../compiler/rewrite/spelling.js'

parentPort?.on('message', (job: SpellingJob) => parentPort?.postMessage(syntaxOfJob(job)))
