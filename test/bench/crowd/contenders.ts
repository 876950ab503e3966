import { existsSync } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { join } from 'node:path'
import { KeeperClient } from '../../../keeper/src/cli/client/client.js'
import { go } from '../../harness/go.js'
import { until } from '../../harness/keeper-process.js'
import { compileRelease, isInClone } from '../../harness/older-keeper.js'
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
  /** `go`, `node` or a commit. */
  readonly sdk: string
  /** A commit whose keepers take part too. */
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
  const isCommit = sdk !== 'go' && sdk !== 'node'
  if (isCommit && !isInClone({ commit: sdk })) throw new UsageError(`--sdk ${sdk}: expected go, node or a commit`)
  if (keeper !== undefined && !isInClone({ commit: keeper }))
    throw new UsageError(`--keeper: this clone has no commit ${keeper}`)
  const all: Contender[] = []
  for (const [kind, make] of subjects({ only, members, keeperFlags, tls })) {
    const isKeeper = kind === 'keeper'
    const load = isKeeper
      ? await keeperLoad(isCommit ? await built(sdk, folder) : root, sdk === 'go', folder, isCommit ? sdk : undefined)
      : { generator: nodeGenerator, client: 'lean Node client', tree: root }
    all.push({ name: kind, isKeeper, make, ...load })
  }
  if (keeper === undefined) return all
  const tree = await built(keeper, folder)
  const program = join(tree, 'keeper/bin/keeper.js')
  const make = (data: string) => keeperBlueprint(data, members, keeperFlags, { tls, program })
  const hasGoGenerator = existsSync(join(tree, 'sdk/go', goGenerator))
  const load = await keeperLoad(tree, sdk === 'go' && hasGoGenerator, folder, keeper)
  return [...all, { name: `keeper ${keeper}`, isKeeper: true, make, ...load }]
}

async function keeperLoad(
  tree: string,
  inGo: boolean,
  folder: string,
  commit?: string,
): Promise<Pick<Contender, 'generator' | 'client' | 'tree'>> {
  const of = commit === undefined ? '' : ` of ${commit}`
  if (!inGo) return { generator: nodeGenerator, client: `Node SDK${of}`, tree }
  const program = join(tree === root ? folder : tree, 'go-generator')
  await go(['build', '-o', program, `./${goGenerator}`], join(tree, 'sdk/go'))
  // The generator counts hellos in gRPC's binary log, which reads this variable before `main` runs.
  const env = { GRPC_BINARY_LOG_FILTER: '*{h:0;m:0}' }
  return { generator: { argv: [program], env }, client: `Go SDK${of}`, tree }
}

async function built(commit: string, folder: string): Promise<string> {
  const tree = join(folder, `tree-${commit.replace(/\W/g, '-')}`)
  if (existsSync(tree)) return tree
  progress(`building ${commit}`)
  await mkdir(tree)
  await compileRelease({ commit }, tree)
  return tree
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
