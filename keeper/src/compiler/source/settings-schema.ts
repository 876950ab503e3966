import { namedFormats } from '../formats/parse.js'
import type { JsonObject } from '../text/json.js'

const names = (description: string): JsonObject => ({
  type: 'array',
  items: { type: 'string' },
  uniqueItems: true,
  description,
})

const labels = { type: 'object', minProperties: 1, additionalProperties: { type: ['string', 'array'] } }

/** The schema of `_keeper/settings.yaml`, for editors. The compiler has its own checks, with more exact messages. */
export const settingsSchema: JsonObject = {
  $schema: 'http://json-schema.org/draft-07/schema#',
  type: 'object',
  additionalProperties: false,
  properties: {
    overlayOrder: names('The labels of overlays, from the weakest to the strongest.'),
    environments: names('The values that the label `env` may have.'),
    flatProperties: names('The configs, or FOLDER/*, whose .properties keys are not split at dots.'),
    formats: {
      type: 'object',
      description: 'The format of the files that match a pattern, such as `edge/*.conf: text`.',
      additionalProperties: { enum: [...namedFormats] },
    },
    audiences: {
      type: 'object',
      description: 'By config, or FOLDER/*: the labels of the processes that get it.',
      additionalProperties: { anyOf: [{ enum: ['nobody', 'everyone'] }, labels] },
    },
  },
}
