/** What an import or export would lose, or what would not work after it. */

import { briefList } from '../../base/brief-list.js'
import { type ErrorCode, KeeperError } from '../../base/errors.js'
import { visible } from '../../base/safe-text.js'
import type { Output } from '../output/output.js'

interface Meaning {
  /** Printed after the paths. */
  readonly text: string
  /** If set, the command fails with this code. */
  readonly refusal?: ErrorCode
}

const meanings = {
  absent: { text: 'given to --exclude, and exists on neither side', refusal: 'E_INVALID_ARGUMENT' },
  'has-moved': { text: 'has moved already; the import would overwrite what its clients use', refusal: 'E_TREE_MOVED' },
  'other-ensemble': {
    text: 'has moved from another ensemble, and this source has a node of that name too; --exclude leaves it behind',
    refusal: 'E_TREE_MOVED',
  },
  'no-prefix': {
    text: 'the prefix of an earlier move, and this import has none; give --prefix /NAME, or --prefix / if its clients have no chroot',
    refusal: 'E_INVALID_ARGUMENT',
  },
  'other-source': {
    text: 'closed by an import from other servers; wait for its end, or take it over with --force',
    refusal: 'E_TREE_CLOSED',
  },
  'no-space': { text: 'its new nodes do not fit into the keepers’ store', refusal: 'E_NO_SPACE' },
  hidden: {
    text: 'the source hides its data or ACL; set ZOOKEEPER_AUTH to USER:PASSWORD of its admin or of the super user, check that password, or --exclude it',
    refusal: 'E_INVALID_ARGUMENT',
  },
  'too-large': {
    text: 'larger than the keepers take; raise --zookeeper-max-request of each keeper, or --exclude it',
    refusal: 'E_TOO_LARGE',
  },
  held: { text: 'a client of Keeper holds the ephemeral node', refusal: 'E_TREE_EXISTS' },
  exists: { text: 'in Keeper’s tree already', refusal: 'E_TREE_EXISTS' },
  written: { text: 'written on Keeper; the import would discard these writes', refusal: 'E_TREE_WRITTEN' },
  'below-bridge': {
    text: 'its parent belongs to the bridge and takes no children; change _keeper/zookeeper.yaml, or --exclude it',
    refusal: 'E_CONFLICT',
  },
  discarded: { text: 'written on Keeper; --force discards these writes' },
  deleted: { text: 'on Keeper from an earlier import, and not in this source; this import deletes it' },
  moved: { text: 'left out, because it has had a move of its own' },
  'left-behind': {
    text: 'not copied, because an earlier move excluded it or it has gone back to ZooKeeper; move it by its own path',
  },
  'exported-before': {
    text: 'closed by an earlier export; the snapshot lacks what its clients wrote in ZooKeeper since',
  },
  'late-write': { text: 'written in the source after its move, and not copied; a client was not cut off' },
  bridged: { text: 'the bridge writes it on Keeper, so the source’s data and ACL are not copied' },
  'bridged-acl': {
    text: 'has another ACL than its parent in the source; give its line of the bridge `readers`, or it gets those of its parent',
  },
  ephemeral: { text: 'ephemeral in the source, and not copied; a move waits until its session has ended' },
  changed: { text: 'changed in the source while it was read, so the copy may be inconsistent; a move refuses this' },
  'foreign-acl': { text: 'its ACL has an entry that matches no client of Keeper' },
  'sasl-acl': {
    text: 'its ACL names a SASL user, who needs DIGEST-MD5 and a password in --zookeeper-jaas-file; Kerberos does not work',
  },
  'curator-ttl': {
    text: 'looks like a PersistentTtlNode of Curator, and would never expire on Keeper; let it expire in the source, or --exclude it',
  },
  quota: { text: 'has quotas in the source, which Keeper does not enforce' },
  'ensemble-tracker': {
    text: 'names the client ports of the old servers; Curator has replaced its connect string with them, so restart its clients',
  },
  'no-port': { text: 'start each keeper with --listen-zookeeper' },
  'max-timeout': { text: 'otherwise a pause that a client survives in the source can end its session' },
  'min-timeout': { text: 'a client that asks for less than one of them gets another timeout than before' },
  'max-request': { text: 'give each keeper --zookeeper-max-request with the source’s jute.maxbuffer' },
  'limits-unknown': { text: 'compare maxSessionTimeout and jute.maxbuffer with the keepers’ options yourself' },
  open: {
    text: 'not closed on Keeper, so the snapshot lacks later writes and both sides can give the same lock; to go back, give --close',
  },
  'live-session': { text: 'ephemeral; ZooKeeper keeps it for one session timeout after its start' },
  ttl: { text: 'has a TTL, so ZooKeeper needs extendedTypesEnabled=true in zoo.cfg before its first start' },
  'max-buffer': { text: 'has 1 MiB or more, so ZooKeeper needs a larger -Djute.maxbuffer to start' },
  'bridged-config': { text: 'a config of the bridge; it becomes a plain node, and gets no further updates' },
  'bridged-process': { text: 'a process with the SDK; it is left out, so clients of ZooKeeper do not find it' },
} as const satisfies Record<string, Meaning>

export interface ImportFinding extends Meaning {
  readonly kind: keyof typeof meanings
  readonly paths: readonly string[]
}

/** One finding for each kind that has paths, refusals first. */
export const findingsOf = (found: Partial<Record<ImportFinding['kind'], readonly string[]>>): ImportFinding[] =>
  (Object.keys(meanings) as ImportFinding['kind'][]).flatMap((kind) => {
    const paths = found[kind] ?? []
    return paths.length > 0 ? [{ kind, ...meanings[kind], paths }] : []
  })

/** A finding whose text begins with the facts of its case. */
export const findingWith = (kind: ImportFinding['kind'], path: string, facts: string): ImportFinding => ({
  kind,
  paths: [path],
  text: `${facts}; ${meanings[kind].text}`,
})

const lineOf = ({ kind, paths, text }: ImportFinding): string =>
  visible(kind === 'held' ? `${text} ${briefList(paths)}` : `${briefList(paths)}: ${text}`)

/** One error for all refusals, with the code of the first. */
export function refusalOf(findings: readonly ImportFinding[]): KeeperError | undefined {
  const refusals = findings.filter(({ refusal }) => refusal)
  return (
    refusals[0]?.refusal && new KeeperError(refusals[0].refusal, [...new Set(refusals.map(lineOf))].join('\n        '))
  )
}

export function printWarnings(output: Output, findings: readonly ImportFinding[]): void {
  for (const finding of findings) output.error(`warning: ${lineOf(finding)}`)
}

export function printAll(output: Output, findings: readonly ImportFinding[]): void {
  for (const { text, refusal, paths } of findings) {
    output.line(`${refusal ? 'refused' : 'warning'} · ${text}`)
    for (const path of paths) output.line(`  ${visible(path)}`)
  }
}
