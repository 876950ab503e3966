import type { Status } from '@keeper/proto/wire'
import { KeeperClientError, messageOf } from '../errors.js'

/** The error for a feature that only a real keeper has. `details.feature` names it. */
export const unsupported = (feature: string): KeeperClientError =>
  new KeeperClientError(
    'E_UNSUPPORTED',
    `the test keeper does not support ${feature}: use a real keeper, as \`keeper dev DIR -- npm test\` does`,
    { feature },
  )

export const statusOf = (error: unknown): Status =>
  error instanceof KeeperClientError
    ? {
        code: error.code,
        message: error.message,
        detailsJson: JSON.stringify(error.details),
        retryable: error.code === 'E_UNAVAILABLE',
      }
    : { code: 'E_INVALID_ARGUMENT', message: messageOf(error) }
