import type { Command } from 'commander'

/** A command's name, its line in `keeper --help`, and its loader. A command loads only its own dependencies. */
type Entry = readonly [name: string, summary: string, load: () => Promise<Command>]

/** The commands by help group, in the order of `keeper --help`. */
const groups: Readonly<Record<string, readonly Entry[]>> = {
  'Write and check configs': [
    [
      'check',
      'Validate a config directory and run its tests, without a keeper',
      async () => (await import('./commands/check.js')).checkCommand(),
    ],
    ['dev', 'Run a command against a temporary keeper', async () => (await import('./commands/dev.js')).devCommand()],
    [
      'types',
      'Generate TypeScript or Go types for a config directory',
      async () => (await import('./commands/types.js')).typesCommand(),
    ],
    [
      'schema',
      'Generate JSON schemas from values, or for editors',
      async () => (await import('./commands/schema.js')).schemaCommand(),
    ],
  ],
  'Publish configs': [
    [
      'plan',
      'Show what applying a directory would change, and where',
      async () => (await import('./commands/plan.js')).planCommand(),
    ],
    [
      'apply',
      'Publish a config directory as one change set',
      async () => (await import('./commands/apply.js')).applyCommand(),
    ],
    ['edit', 'Edit a live config in your editor', async () => (await import('./commands/edit.js')).editCommand()],
    [
      'pending',
      'List the change sets that wait for approval',
      async () => (await import('./commands/pending.js')).pendingCommand(),
    ],
    [
      'approve',
      'Publish a change set that waits for approval',
      async () => (await import('./commands/pending.js')).approveCommand(),
    ],
    [
      'reject',
      'Discard a change set that waits for approval',
      async () => (await import('./commands/pending.js')).rejectCommand(),
    ],
    [
      'rollout',
      'Show, pause, resume or promote rollouts',
      async () => (await import('./commands/rollout.js')).rolloutCommand(),
    ],
    ['undo', 'Revert a whole change set', async () => (await import('./commands/undo.js')).undoCommand()],
    [
      'rollback',
      'Revert one config to an earlier revision',
      async () => (await import('./commands/history.js')).rollbackCommand(),
    ],
    [
      'release',
      'End the hold that an edit, undo or rollback put on a config',
      async () => (await import('./commands/release.js')).releaseCommand(),
    ],
    [
      'secret',
      'Manage the secrets that configs refer to',
      async () => (await import('./commands/secret.js')).secretCommand(),
    ],
  ],
  'Read configs': [
    ['get', 'Print the value of a config', async () => (await import('./commands/get.js')).getCommand()],
    ['watch', 'Print each update of a config', async () => (await import('./commands/watch.js')).watchCommand()],
    [
      'explain',
      'Show the file and line that a value came from',
      async () => (await import('./commands/explain.js')).explainCommand(),
    ],
    [
      'history',
      'List the revisions of a config, or all change sets',
      async () => (await import('./commands/history.js')).historyCommand(),
    ],
    [
      'diff',
      'Compare two revisions, or the live config with a directory',
      async () => (await import('./commands/diff.js')).diffCommand(),
    ],
    [
      'ledger',
      'Show which process runs which revision of a config',
      async () => (await import('./commands/ledger.js')).ledgerCommand(),
    ],
    ['pull', 'Write live configs back to files', async () => (await import('./commands/pull.js')).pullCommand()],
  ],
  'Inspect processes and the cluster': [
    [
      'status',
      'Show problems, members and configs',
      async () => (await import('./commands/status.js')).statusCommand(),
    ],
    [
      'sites',
      'Compare the keeper clusters of keeper-sites.yaml',
      async () => (await import('./commands/sites.js')).sitesCommand(),
    ],
    [
      'console',
      'Serve the web console on this machine, with your credentials',
      async () => (await import('./commands/console.js')).consoleCommand(),
    ],
    [
      'ps',
      'List processes with their state, health and resource usage',
      async () => (await import('./commands/ps.js')).psCommand(),
    ],
    ['events', 'Show the timeline of the cluster', async () => (await import('./commands/events.js')).eventsCommand()],
    [
      'logs',
      'Print the output of a process that an agent runs',
      async () => (await import('./commands/logs.js')).logsCommand(),
    ],
    ['runs', 'List the runs of scheduled jobs', async () => (await import('./commands/runs.js')).runsCommand()],
    [
      'profile',
      'Take CPU or heap profiles of running processes',
      async () => (await import('./commands/profile.js')).profileCommand(),
    ],
    [
      'discover',
      'List the instances of a role that a client would pick',
      async () => (await import('./commands/processes.js')).discoverCommand(),
    ],
  ],
  'Run and control processes': [
    [
      'agent',
      'Run the agent that starts processes on this host',
      async () => (await import('./commands/agent.js')).agentCommand(),
    ],
    [
      'exec',
      'Run a program without the SDK, and keep its config files current',
      async () => (await import('./commands/exec.js')).execCommand(),
    ],
    [
      'scale',
      'Set the number of processes of a role',
      async () => (await import('./commands/scale.js')).scaleCommand(),
    ],
    [
      'stop',
      'Drain processes and keep them stopped',
      async () => (await import('./commands/processes.js')).stopCommand(),
    ],
    ['start', 'Let stopped processes run again', async () => (await import('./commands/processes.js')).startCommand()],
    ['restart', 'Drain and restart processes', async () => (await import('./commands/processes.js')).restartCommand()],
    ['cmd', 'Run a custom command in processes', async () => (await import('./commands/cmd.js')).cmdCommand()],
    ['host', 'List, drain, resume or remove hosts', async () => (await import('./commands/host.js')).hostCommand()],
    [
      'data',
      'List, move or remove the data folders of processes',
      async () => (await import('./commands/data.js')).dataCommand(),
    ],
    [
      'control',
      'Pause or resume automation, or lift the safety brakes',
      async () => (await import('./commands/control.js')).controlCommand(),
    ],
  ],
  'Operate the keepers': [
    [
      'init',
      'Generate certificates and systemd units for a cluster',
      async () => (await import('./commands/init.js')).initCommand(),
    ],
    ['serve', 'Run a keeper', async () => (await import('./commands/serve.js')).serveCommand()],
    [
      'member',
      'List, add, promote or remove keepers',
      async () => (await import('./commands/member.js')).memberCommand(),
    ],
    [
      'leader',
      'Transfer leadership to another keeper',
      async () => (await import('./commands/leader.js')).leaderCommand(),
    ],
    [
      'upgrade',
      'Check a cluster before its upgrade',
      async () => (await import('./commands/upgrade.js')).upgradeCommand(),
    ],
    [
      'snapshot',
      'Save a backup, show its status, or restore it',
      async () => (await import('./commands/snapshot.js')).snapshotCommand(),
    ],
    [
      'access',
      'Create the first token, or check a permission',
      async () => (await import('./commands/access.js')).accessCommand(),
    ],
    ['token', 'Create, list or revoke tokens', async () => (await import('./commands/token.js')).tokenCommand()],
  ],
  'Other commands': [
    [
      'kv',
      'Read, write and watch keys in the key-value store',
      async () => (await import('./commands/kv.js')).kvCommand(),
    ],
    [
      'import',
      'Import from ZooKeeper, etcd, Consul, Apollo or Nacos',
      async () => (await import('./commands/import.js')).importCommand(),
    ],
    [
      'export',
      'Export the ZooKeeper tree as a ZooKeeper snapshot',
      async () => (await import('./commands/export.js')).exportCommand(),
    ],
    [
      'completion',
      'Print a shell completion script',
      async () => (await import('./commands/completion.js')).completionCommand(),
    ],
    [
      'help',
      'Show the help of a command, or the global options',
      async () => (await import('./commands/help.js')).helpCommand(),
    ],
  ],
}

/** The command that install.sh runs. It is absent from help, completion and the manual. */
const hidden: readonly Entry[] = [
  ['init-host', '', async () => (await import('./commands/init-host.js')).initHostCommand()],
]

const entries = [...Object.entries(groups), ['', hidden] as const].flatMap(([group, members]) =>
  members.map(([name, summary, load]) => ({ name, summary, load, group })),
)

/** Every name, in order. */
export const commandNames: readonly string[] = entries.map(({ name }) => name)

export const isHiddenCommand = (name: string): boolean => hidden.some(([hiddenName]) => hiddenName === name)

/** These commands describe the others, so they need all of them. */
const needAll: readonly string[] = ['completion', 'help']

/** Loads the command `name`; all commands when `name` is unknown or needs them. */
export function loadCommands(name?: string): Promise<Command[]> {
  const found = entries.find((entry) => entry.name === name)
  const wanted = found && !needAll.includes(found.name) ? [found] : entries
  return Promise.all(
    wanted.map(async ({ summary, group, load }) => (await load()).summary(summary).helpGroup(`${group}:`)),
  )
}
