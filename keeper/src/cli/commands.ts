import { Command } from 'commander'

/**
 * A command's line in `keeper --help`, and its module. The module of `apply` exports `applyCommand`. A command loads
 * only its own dependencies.
 */
type Entry = readonly [summary: string, load: () => Promise<object>]
type Group = Readonly<Record<string, Entry>>

/** The commands by help group, in the order of `keeper --help`. */
const groups: Readonly<Record<string, Group>> = {
  'Write and check configs': {
    check: ['Validate a config directory and run its tests, without a keeper', () => import('./commands/check.js')],
    dev: ['Run a command against a temporary keeper', () => import('./commands/dev.js')],
    types: ['Generate TypeScript or Go types for a config directory', () => import('./commands/types.js')],
    schema: ['Generate JSON schemas from values, or for editors', () => import('./commands/schema.js')],
  },
  'Publish configs': {
    plan: ['Show what applying a directory would change, and where', () => import('./commands/plan.js')],
    apply: ['Publish a config directory as one change set', () => import('./commands/apply.js')],
    edit: ['Edit a live config in your editor', () => import('./commands/edit.js')],
    pending: ['List the change sets that wait for approval', () => import('./commands/pending.js')],
    approve: ['Publish a change set that waits for approval', () => import('./commands/pending.js')],
    reject: ['Discard a change set that waits for approval', () => import('./commands/pending.js')],
    rollout: ['Show, pause, resume or promote rollouts', () => import('./commands/rollout.js')],
    undo: ['Revert a whole change set', () => import('./commands/undo.js')],
    rollback: ['Revert one config to an earlier revision', () => import('./commands/history.js')],
    release: ['End the hold that an edit, undo or rollback put on a config', () => import('./commands/release.js')],
    secret: ['Manage the secrets that configs refer to', () => import('./commands/secret.js')],
  },
  'Read configs': {
    get: ['Print the value of a config', () => import('./commands/get.js')],
    watch: ['Print each update of a config', () => import('./commands/watch.js')],
    explain: ['Show the file and line that a value came from', () => import('./commands/explain.js')],
    history: ['List the revisions of a config, or all change sets', () => import('./commands/history.js')],
    diff: ['Compare two revisions, or the live config with a directory', () => import('./commands/diff.js')],
    ledger: ['Show which process runs which revision of a config', () => import('./commands/ledger.js')],
    pull: ['Write live configs back to files', () => import('./commands/pull.js')],
  },
  'Inspect processes and the cluster': {
    status: ['Show problems, members and configs', () => import('./commands/status.js')],
    sites: ['Compare the keeper clusters of keeper-sites.yaml', () => import('./commands/sites.js')],
    console: ['Serve the web console on this machine, with your credentials', () => import('./commands/console.js')],
    ps: ['List processes with their state, health and resource usage', () => import('./commands/ps.js')],
    events: ['Show the timeline of the cluster', () => import('./commands/events.js')],
    logs: ['Print the output of a process that an agent runs', () => import('./commands/logs.js')],
    runs: ['List the runs of scheduled jobs', () => import('./commands/runs.js')],
    profile: ['Take CPU or heap profiles of running processes', () => import('./commands/profile.js')],
    discover: ['List the instances of a role that a client would pick', () => import('./commands/processes.js')],
  },
  'Run and control processes': {
    agent: ['Run the agent that starts processes on this host', () => import('./commands/agent.js')],
    exec: ['Run a program without the SDK, and keep its config files current', () => import('./commands/exec.js')],
    scale: ['Set the number of processes of a role', () => import('./commands/scale.js')],
    stop: ['Drain processes and keep them stopped', () => import('./commands/processes.js')],
    start: ['Let stopped processes run again', () => import('./commands/processes.js')],
    restart: ['Drain and restart processes', () => import('./commands/processes.js')],
    cmd: ['Run a custom command in processes', () => import('./commands/cmd.js')],
    host: ['List, drain, resume or remove hosts', () => import('./commands/host.js')],
    data: ['List, move or remove the data folders of processes', () => import('./commands/data.js')],
    control: ['Pause or resume automation, or lift the safety brakes', () => import('./commands/control.js')],
  },
  'Operate the keepers': {
    init: ['Generate certificates and systemd units for a cluster', () => import('./commands/init.js')],
    serve: ['Run a keeper', () => import('./commands/serve.js')],
    member: ['List, add, promote or remove keepers', () => import('./commands/member.js')],
    leader: ['Transfer leadership to another keeper', () => import('./commands/leader.js')],
    upgrade: ['Check a cluster before its upgrade', () => import('./commands/upgrade.js')],
    snapshot: ['Save a backup, show its status, or restore it', () => import('./commands/snapshot.js')],
    access: ['Create the first token, or check a permission', () => import('./commands/access.js')],
    token: ['Create, list or revoke tokens', () => import('./commands/token.js')],
  },
  'Other commands': {
    kv: ['Read, write and watch keys in the key-value store', () => import('./commands/kv.js')],
    import: ['Import from ZooKeeper, etcd, Consul, Apollo or Nacos', () => import('./commands/import.js')],
    export: ['Export the ZooKeeper tree as a ZooKeeper snapshot', () => import('./commands/export.js')],
    completion: ['Print a shell completion script', () => import('./commands/completion.js')],
    help: ['Show the help of a command, or the global options', () => import('./commands/help.js')],
  },
}

/** The command that install.sh runs. It is absent from help, completion and the manual. */
const hidden: Group = { 'init-host': ['', () => import('./commands/init-host.js')] }

const entries = Object.entries({ ...groups, '': hidden }).flatMap(([group, members]) =>
  Object.entries(members).map(([name, [summary, load]]) => ({ name, summary, load, group })),
)

/** Every name, in order. */
export const commandNames: readonly string[] = entries.map(({ name }) => name)

export const isHiddenCommand = (name: string): boolean => Object.hasOwn(hidden, name)

/** These commands describe the others, so they need all of them. */
const needAll: readonly string[] = ['completion', 'help']

/** Loads the command `name`; all commands without a name, or if it needs them. */
export function loadCommands(name?: string): Promise<Command[]> {
  const wanted = name === undefined || needAll.includes(name) ? entries : entries.filter((entry) => entry.name === name)
  return Promise.all(wanted.map(commandOf))
}

/** The commands without their options and actions. That is enough for the overview, and to suggest a name. */
export const commandOutlines = (): Command[] => entries.map((entry) => described(new Command(entry.name), entry))

const described = (command: Command, { summary, group }: (typeof entries)[number]): Command =>
  command.summary(summary).helpGroup(`${group}:`)

async function commandOf(entry: (typeof entries)[number]): Promise<Command> {
  const exported = `${entry.name.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())}Command`
  const create: () => Command = Reflect.get(await entry.load(), exported)
  return described(create(), entry)
}
