/** The installer: a child process of the agent that installs one artefact and ends. */

import { reasonOf } from '../errors.js'
import { install } from './install.js'
import { type InstallJob, type Notice, TransientError } from './job.js'

const send = (notice: Notice): void => void process.send?.(notice, undefined, undefined, () => {})

process.on('disconnect', () => process.exit())
process.once('message', (job: InstallJob) => {
  install(job, (progress) => send({ progress })).then(
    (installed) => send({ installed }),
    (error: unknown) =>
      send({ reason: reasonOf(error), retryAfterMs: error instanceof TransientError ? error.retryAfterMs : undefined }),
  )
})
