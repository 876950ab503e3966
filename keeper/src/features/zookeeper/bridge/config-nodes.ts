/** Computes the content of a ZooKeeper node that mirrors a config, for a `config` line in the bridge file. */

import { encodeText } from '../../../base/codec.js'
import { asKeeperError } from '../../../base/errors.js'
import { limits } from '../../../base/limits.js'
import { variantFor } from '../../../model/audience.js'
import { type ConfigLine, configOfLine, type PrintPart, secretFault } from '../../../model/bridge.js'
import { readRecord } from '../../../model/read.js'
import type { ConfigRecord } from '../../../model/records/config.js'
import { DEFAULT_NAMESPACE } from '../../../model/records.js'
import { stagedOf } from '../../../model/rollout/record.js'
import type { BridgePut } from '../../../store/tree/types.js'
import type { StoreReader } from '../../../store/types.js'
import { aclFor, blockerAt, isWritten } from './nodes.js'

type Blobs = (hash: string) => Uint8Array | undefined

/** The data of a node, or the reason why there is none. */
type Rendered = Uint8Array | string

/** The write that a node needs, and any fault. Both are absent if the node is up to date. */
export interface NodePlan {
  readonly put?: BridgePut
  readonly fault?: string
}

export class ConfigNodes {
  readonly #store: StoreReader
  readonly #print: PrintPart
  readonly #bytesMax: number
  readonly #rendered = new WeakMap<ConfigLine, { readonly hash: string; readonly result: Rendered }>()

  constructor(store: StoreReader, print: PrintPart, requestBytesMax: number) {
    this.#store = store
    this.#print = print
    this.#bytesMax = requestBytesMax - limits.bridgeReplyHeadBytes
  }

  plan(line: ConfigLine): NodePlan {
    const store = this.#store
    const { tree } = store
    const blocker = blockerAt(tree, line.to)
    if (blocker) return { fault: blocker }
    const result = this.#wanted(line)
    const fault = typeof result === 'string' && { fault: result }
    const node = tree.node(line.to)
    // If there is no new value, the node keeps its data but still gets ACL updates.
    const data = result instanceof Uint8Array ? result : node && tree.data(line.to, node)
    if (!data) return { ...fault }
    const acl = aclFor(tree, line.to, line.readers)
    const put = { kind: 'bridgePut', path: line.to, data, acl, ephemeral: false, sequential: false } as const
    return { ...fault, ...(!isWritten(tree, put) && { put }) }
  }

  render(line: ConfigLine, record: ConfigRecord | undefined, blob: Blobs): Rendered {
    if (!record || record.removed)
      return `there is no config ${configOfLine(line).name}: publish it, or remove the line`
    const secret = secretFault(record)
    if (secret) return secret
    // Every process of the audience has these labels.
    const common = Object.entries(record.audience.labels).filter(([, value]) => typeof value === 'string')
    const labels = { ...(Object.fromEntries(common) as Record<string, string>), ...line.labels }
    const hash = variantFor(record, labels)?.hash
    if (hash === undefined) return `${record.name} has no value for the line's \`labels\`: give those of a process`
    const known = this.#rendered.get(line)
    const result = known?.hash === hash ? known.result : this.#printed(line, blob(hash) ?? new Uint8Array())
    this.#rendered.set(line, { hash, result })
    return result
  }

  /** Renders the value that the node should have. Undefined while the config's first value is being rolled out. */
  #wanted(line: ConfigLine): Rendered | undefined {
    const store = this.#store
    const { name } = configOfLine(line)
    const blob: Blobs = (hash) => store.blob(hash)
    const newest = readRecord(store, DEFAULT_NAMESPACE, 'config', name)?.record
    const { rollout, before } = stagedOf(store, DEFAULT_NAMESPACE, newest) ?? {}
    // Keep the previous value until the rollout is done, because even its last step can be reverted.
    const isRollingOut =
      rollout?.record.ended?.as !== 'done' && rollout?.record.roles.some(({ names }) => names.includes(name))
    if (!isRollingOut) return this.render(line, newest, blob)
    return before && !before.record.removed ? this.render(line, before.record, blob) : undefined
  }

  /** Prints the line's part of the config's JSON in the line's format. A string result is a fault, not the data. */
  #printed(line: ConfigLine, json: Uint8Array): Rendered {
    const { name, pointer } = configOfLine(line)
    const readMax = Math.max(limits.bridgeConfigBytesMax, this.#bytesMax)
    if (json.length > readMax)
      return `${name} has ${json.length} bytes, and the bridge reads at most ${readMax}: split it`
    let text: string | undefined
    try {
      text = this.#print(line.format, json, pointer)
    } catch (thrown) {
      return `${line.config} does not fit the line's \`format\`: ${asKeeperError(thrown).message}`
    }
    if (text === undefined) return `${name} has nothing at ${pointer}: correct the config or the line`
    if (/\$\{ref:process[#}]/.test(text))
      return `${line.config} refers to a process, and a node has none: bridge a part without that reference`
    const data = encodeText(text)
    if (data.length <= this.#bytesMax) return data
    return `${line.config} has ${data.length} bytes, and a node takes ${this.#bytesMax}: split the config, or raise --zookeeper-max-request`
  }
}
