import { limits } from '../../base/limits.js'

const share = '(?:100|[1-9][0-9]?(?:\\.[0-9]+)?|0\\.0*[1-9][0-9]*)%'
const label = '[^=,\\s]+=[^=,\\s]+'

/** `rollout` in a role file. */
export const rolloutSchema = {
  type: 'object',
  additionalProperties: false,
  description: 'A change reaches some processes first, and goes back by itself when it hurts.',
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
      description: 'The processes that have the change after each step; then all get it. Default: [1].',
    },
    watch: {
      type: 'integer',
      unit: 'ms',
      minimum: 0,
      maximum: limits.rolloutWatchMaxMs,
      description: 'How long each step must be good. Default: 10m.',
    },
  },
}
