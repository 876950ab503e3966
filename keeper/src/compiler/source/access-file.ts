import { limits } from '../../base/limits.js'
import { permissions } from '../../model/records/access.js'

const text = (pattern: string, description: string): object => ({
  type: 'string',
  maxLength: limits.nameBytesMax,
  pattern,
  description,
})

export const accessSchema: object = {
  type: 'array',
  maxItems: limits.accessLinesMax,
  items: {
    type: 'object',
    additionalProperties: false,
    required: ['who', 'may'],
    properties: {
      who: text(
        '^((token|cert|role|digest|sasl|ip):\\S|anonymous$)',
        'token:NAME, cert:NAME or role:CLUSTER/ROLE; * stands for any text. At the ZooKeeper port also digest:USER:HASH, sasl:USER, ip:NETWORK or anonymous.',
      ),
      may: { type: 'array', items: { enum: permissions }, description: 'An empty list shuts the principal out.' },
      on: {
        type: 'array',
        minItems: 1,
        items: text(
          '^[^*]+$',
          'A name with all names below it, without *: push/, push/room, kv:jobs/, zk:/app, secret:push/, source:push, strategy:nearest.',
        ),
      },
      as: text('^[^/*]+/[^/*]+$', 'The role that `join` is for: push/room.'),
    },
    // A line whose `may` contains `join` needs `as`.
    if: { properties: { may: { type: 'array', items: { not: { const: 'join' } } } } },
    else: { required: ['as'] },
  },
}
