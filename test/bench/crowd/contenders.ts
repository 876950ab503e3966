import { join } from 'node:path'
import { go } from '../../harness/go.js'
import { until } from '../../harness/keeper-process.js'
import type { Release } from '../../harness/older-keeper.js'
import { type Launch, nodeProgram } from '../load/processes.js'
import { progress } from '../report.js'
import { type MakeBlueprint, type SubjectChoice, subjects } from '../subjects/all.js'
import type { Blueprint, SubjectName } from '../subjects/cluster.js'
import { publisherOf } from '../subjects/publish.js'
import { type Build, buildOf, releaseOf, thisBuild } from '../subjects/release.js'
import { type Client, clients } from './messages.js'

/** A kind of server with the generator of its load. */
export interface Contender {
  readonly name: string
  /** The name of this tree's keepers with the same client. */
  readonly rival: string
  /** Its sessions use an SDK of Keeper, so they outlive a fault. */
  readonly hasSdk: boolean
  readonly make: MakeBlueprint
  readonly generator: Launch
  readonly client: Client
  /** What the generator is, for people. */
  readonly title: string
  /** The built tree whose Node SDK the generator loads. */
  readonly tree: string
}

export interface Choice extends Omit<SubjectChoice, 'members' | 'hasFloor'> {
  readonly clients: readonly Client[]
  /** The release whose Node SDK joins this tree's keepers. */
  readonly sdkRelease?: string | undefined
}

type Load = Pick<Contender, 'generator' | 'title' | 'tree'>

const members = 3
const configBytes = 1_000

/** The clients that each subject has. The first one stands in if none of them is wanted. */
const clientsOf: Readonly<Record<SubjectName, readonly Client[]>> = {
  keeper: clients,
  release: ['node', 'go'],
  etcd: ['lean', 'go'],
  zookeeper: ['lean', 'go'],
  floor: ['lean'],
}

/** Builds what the choice needs below `folder`. With several clients, a contender's name ends in that of its client. */
export async function contenders(choice: Choice, folder: string): Promise<Contender[]> {
  const releases: Partial<Record<SubjectName, Release>> = {
    ...(choice.sdkRelease && { keeper: releaseOf('--sdk', choice.sdkRelease) }),
    ...(choice.keeper && { release: releaseOf('--keeper', choice.keeper) }),
  }
  const all: Contender[] = []
  for (const [subject, make] of subjects({ ...choice, members, hasFloor: true })) {
    const release = releases[subject]
    const possible = clientsOf[subject].filter((client) => client !== 'go' || !release?.lacksGoSdk)
    const wanted = choice.clients.filter((client) => possible.includes(client))
    for (const client of wanted.length > 0 ? wanted : possible.slice(0, 1)) {
      const hasSdk = client !== 'lean' && (subject === 'keeper' || subject === 'release')
      const load = hasSdk ? await sdkLoad(client, release, folder) : await otherLoad(client, subject, folder)
      const suffix = choice.clients.length > 1 ? ` ${client}` : ''
      all.push({ name: subject + suffix, rival: `keeper${suffix}`, hasSdk, make, client, ...load })
    }
  }
  return all
}

const nodeGenerator = ({ node }: Build): Launch => ({
  argv: nodeProgram(join(import.meta.dirname, 'generator.ts')).with(0, node),
})

/** The generator with the SDK of a release, or else with that of this tree. */
async function sdkLoad(client: Client, release: Release | undefined, folder: string): Promise<Load> {
  const build = release ? await buildOf(release) : thisBuild
  const { tree } = build
  const of = release ? ` of ${release.commit}` : ''
  if (client === 'node') return { generator: nodeGenerator(build), title: `Node SDK${of}`, tree }
  const program = join(folder, `go-generator-${release?.commit ?? 'new'}`)
  await go(['build', '-o', program, './internal/bench/crowd'], join(tree, 'sdk/go'))
  // The generator counts hellos in gRPC's binary log, which reads this variable before `main` runs.
  const env = { GRPC_BINARY_LOG_FILTER: '*{h:0;m:0}' }
  return { generator: { argv: [program], env }, title: `Go SDK${of}`, tree }
}

async function otherLoad(client: Client, subject: SubjectName, folder: string): Promise<Load> {
  const { tree } = thisBuild
  if (client === 'lean') return { generator: nodeGenerator(thisBuild), title: 'lean Node client', tree }
  const program = join(folder, 'go-generator-peers')
  await go(['build', '-o', program, '.'], join(import.meta.dirname, 'peers'))
  return { generator: { argv: [program] }, title: subject === 'etcd' ? 'clientv3' : 'go-zookeeper', tree }
}

/** Writes version `seq` of the config. It tries until a server takes it. */
export async function publish(blueprint: Blueprint, seq: number): Promise<void> {
  const attempt = async (): Promise<boolean> => {
    const publisher = await publisherOf(blueprint)
    try {
      await publisher.publish(seq, configBytes)
      return true
    } catch (error) {
      progress(`publishing failed: ${(error as Error).message}`)
      return false
    } finally {
      publisher.close()
    }
  }
  await until('the config to be published', attempt, 60_000, 500)
}
