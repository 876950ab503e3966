import { limits } from '../../base/limits.js'

const share = '(?:100|[1-9][0-9]?(?:\\.[0-9]+)?|0\\.0*[1-9][0-9]*)%'
const label = '[^=,\\s]+=[^=,\\s]+'

export const rolloutSchema = {
  type: 'object',
  additionalProperties: false,
  description:
    'Sends each change to some processes first. Without this key, configs reach all processes at once and are ' +
    'watched for a minute, and a new program goes by the defaults.',
  properties: {
    steps: {
      type: 'array',
      maxItems: limits.rolloutStepsMax,
      items: {
        type: ['integer', 'string'],
        minimum: 1,
        pattern: `^(?:[1-9][0-9]*|${share}|${label}(?:, ?${label})*)$`,
        description: 'a number (3), a share (10%) or labels (zone=bj)',
      },
      description:
        'Who has the change after each step: a number, a share or labels, as `[1, 10%, zone=bj]`. Quote ' +
        'several labels. A last step for all follows. Default: [1].',
    },
    watch: {
      type: 'integer',
      unit: 'ms',
      minimum: 0,
      maximum: limits.rolloutWatchMaxMs,
      description: 'How long each step must stay healthy. Default: 10m.',
    },
  },
}
