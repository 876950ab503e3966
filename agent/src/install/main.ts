/** The installer: a child process of the agent that installs one artefact and ends. */

import { reasonOf } from '../errors.js'
import { install } from './install.js'
import { type Job, type Notice, TransientError } from './job.js'

const tell = (notice: Notice): void => void process.send?.(notice, undefined, undefined, () => {})

process.on('disconnect', () => process.exit())
process.once('message', (job: Job) => {
  install(job, (progress) => tell({ progress })).then(
    (installed) => tell({ installed }),
    (error: unknown) =>
      tell({ reason: reasonOf(error), retryAfterMs: error instanceof TransientError ? error.retryAfterMs : undefined }),
  )
})
