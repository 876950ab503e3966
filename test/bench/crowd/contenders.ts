import { join } from 'node:path'
import { KeeperClient } from '../../../keeper/src/cli/client/client.js'
import { go } from '../../harness/go.js'
import { until } from '../../harness/keeper-process.js'
import { type BuiltRelease, buildRelease, isInClone, releases } from '../../harness/older-keeper.js'
import { type Launch, nodeProgram } from '../load/processes.js'
import { applyRoom } from '../push/subjects.js'
import { progress, UsageError } from '../report.js'
import { type MakeBlueprint, subjects } from '../subjects/all.js'
import type { Blueprint, ServerTls } from '../subjects/cluster.js'
import { keeperBlueprint } from '../subjects/keeper.js'
import { publishToEtcd, publishToZooKeeper } from './peer-sessions.js'

/** A kind of server with the generator of its load. */
export interface Contender {
  readonly name: string
  readonly isKeeper: boolean
  readonly make: MakeBlueprint
  readonly generator: Launch
  /** What the generator is, for people. */
  readonly client: string
  /** The built tree whose Node SDK the generator loads. */
  readonly tree: string
}

export interface Choice {
  readonly only: string | undefined
  /** `go`, `node` or the version of a release. */
  readonly sdk: string
  /** The version of a release whose keepers take part too. */
  readonly keeper: string | undefined
  readonly keeperFlags: readonly string[]
  readonly tls: ServerTls | undefined
}

const root = join(import.meta.dirname, '../../..')
const members = 3
const configBytes = 1_000
const nodeGenerator: Launch = { argv: nodeProgram(join(import.meta.dirname, 'generator.ts')) }
const goGenerator = 'internal/bench/crowd'

/** Builds what the choice needs below `folder`. */
export async function contenders(choice: Choice, folder: string): Promise<Contender[]> {
  const { only, sdk, keeper, keeperFlags, tls } = choice
  const sdkRelease = sdk === 'go' || sdk === 'node' ? undefined : await built('--sdk', sdk)
  const keeperRelease = keeper === undefined ? undefined : await built('--keeper', keeper)
  const all: Contender[] = []
  for (const [kind, make] of subjects({ only, members, keeperFlags, tls })) {
    const isKeeper = kind === 'keeper'
    const load = isKeeper
      ? await keeperLoad(sdkRelease, sdk === 'go', folder)
      : { generator: nodeGenerator, client: 'lean Node client', tree: root }
    all.push({ name: kind, isKeeper, make, ...load })
  }
  if (keeperRelease === undefined) return all
  const { program, lacksGoSdk } = keeperRelease
  const make = (data: string) => keeperBlueprint(data, members, keeperFlags, { tls, program })
  const load = await keeperLoad(keeperRelease, sdk === 'go' && !lacksGoSdk, folder)
  return [...all, { name: `keeper ${keeper}`, isKeeper: true, make, ...load }]
}

/** The generator with the SDK of a release, or else with that of this tree. */
async function keeperLoad(
  release: BuiltRelease | undefined,
  inGo: boolean,
  folder: string,
): Promise<Pick<Contender, 'generator' | 'client' | 'tree'>> {
  const tree = release?.folder ?? root
  const of = release ? ` of ${release.version}` : ''
  if (!inGo) return { generator: nodeGenerator, client: `Node SDK${of}`, tree }
  const program = join(folder, `go-generator-${release?.version ?? 'new'}`)
  await go(['build', '-o', program, `./${goGenerator}`], join(tree, 'sdk/go'))
  // The generator counts hellos in gRPC's binary log, which reads this variable before `main` runs.
  const env = { GRPC_BINARY_LOG_FILTER: '*{h:0;m:0}' }
  return { generator: { argv: [program], env }, client: `Go SDK${of}`, tree }
}

async function built(option: string, version: string): Promise<BuiltRelease> {
  const release = releases.find((one) => one.version === version)
  if (!release)
    throw new UsageError(`${option} ${version}: the releases are ${releases.map((one) => one.version).join(', ')}`)
  if (!isInClone(release)) throw new UsageError(`${option} ${version}: this clone has no commit ${release.commit}`)
  return buildRelease(release)
}

/** Writes version `seq` of the config. It tries until a server takes it. */
export async function publish({ kind, endpoints, ca }: Blueprint, seq: number): Promise<void> {
  if (kind === 'etcd') return publishToEtcd({ endpoints, ca }, Buffer.alloc(configBytes))
  if (kind === 'zookeeper') return publishToZooKeeper({ endpoints, ca }, Buffer.alloc(configBytes))
  const attempt = async () => {
    const client = new KeeperClient(endpoints, { tls: ca === undefined ? undefined : { ca } })
    try {
      await applyRoom(client, seq, configBytes)
      return true
    } catch (error) {
      progress(`publishing failed: ${(error as Error).message}`)
      return false
    } finally {
      client.close()
    }
  }
  await until('the config to be published', attempt, 60_000, 500)
}
