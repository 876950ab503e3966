import type { Command } from 'commander'

/** Names of commands, and how to load their module. A command loads only its own dependencies. */
interface Entry {
  readonly names: readonly string[]
  readonly load: () => Promise<readonly Command[]>
}

const one = (name: string, load: () => Promise<Command>): Entry => ({
  names: [name],
  load: async () => [await load()],
})

/** All commands, in the order of `keeper --help`. */
const entries: readonly Entry[] = [
  one('init', async () => (await import('./commands/init.js')).initCommand()),
  one('serve', async () => (await import('./commands/serve.js')).serveCommand()),
  one('plan', async () => (await import('./commands/plan.js')).planCommand()),
  one('apply', async () => (await import('./commands/apply.js')).applyCommand()),
  one('check', async () => (await import('./commands/check.js')).checkCommand()),
  one('get', async () => (await import('./commands/get.js')).getCommand()),
  one('watch', async () => (await import('./commands/watch.js')).watchCommand()),
  {
    names: ['history', 'rollback', 'release'],
    load: async () => (await import('./commands/history.js')).historyCommands(),
  },
  one('diff', async () => (await import('./commands/diff.js')).diffCommand()),
  one('explain', async () => (await import('./commands/explain.js')).explainCommand()),
  one('undo', async () => (await import('./commands/undo.js')).undoCommand()),
  one('edit', async () => (await import('./commands/edit.js')).editCommand()),
  one('pull', async () => (await import('./commands/pull.js')).pullCommand()),
  {
    names: ['pending', 'approve', 'reject'],
    load: async () => (await import('./commands/pending.js')).pendingCommands(),
  },
  one('rollout', async () => (await import('./commands/rollout.js')).rolloutCommand()),
  one('events', async () => (await import('./commands/events.js')).eventsCommand()),
  one('status', async () => (await import('./commands/status.js')).statusCommand()),
  one('instances', async () => (await import('./commands/instances.js')).instancesCommand()),
  {
    names: ['ps', 'stop', 'start', 'restart', 'discover'],
    load: async () => (await import('./commands/processes.js')).processCommands(),
  },
  one('scale', async () => (await import('./commands/scale.js')).scaleCommand()),
  one('logs', async () => (await import('./commands/logs.js')).logsCommand()),
  one('runs', async () => (await import('./commands/runs.js')).runsCommand()),
  one('host', async () => (await import('./commands/host.js')).hostCommand()),
  one('data', async () => (await import('./commands/data.js')).dataCommand()),
  one('agent', async () => (await import('./commands/agent.js')).agentCommand()),
  one('profile', async () => (await import('./commands/profile.js')).profileCommand()),
  one('control', async () => (await import('./commands/control.js')).controlCommand()),
  one('cmd', async () => (await import('./commands/cmd.js')).cmdCommand()),
  one('ledger', async () => (await import('./commands/ledger.js')).ledgerCommand()),
  one('types', async () => (await import('./commands/types.js')).typesCommand()),
  one('schema', async () => (await import('./commands/schema.js')).schemaCommand()),
  one('exec', async () => (await import('./commands/exec.js')).execCommand()),
  one('dev', async () => (await import('./commands/dev.js')).devCommand()),
  one('secret', async () => (await import('./commands/secret.js')).secretCommand()),
  one('access', async () => (await import('./commands/access.js')).accessCommand()),
  one('token', async () => (await import('./commands/token.js')).tokenCommand()),
  one('import', async () => (await import('./commands/import.js')).importCommand()),
  one('export', async () => (await import('./commands/export.js')).exportCommand()),
  one('kv', async () => (await import('./commands/kv.js')).kvCommand()),
  one('member', async () => (await import('./commands/member.js')).memberCommand()),
  one('leader', async () => (await import('./commands/leader.js')).leaderCommand()),
  one('snapshot', async () => (await import('./commands/snapshot.js')).snapshotCommand()),
  one('completion', async () => (await import('./commands/completion.js')).completionCommand()),
]

/** Every name, in order. */
export const commandNames: readonly string[] = entries.flatMap(({ names }) => names)

/** This command needs all others to be loaded. */
const needsAll = 'completion'

/** The commands of the module that holds `name`; all commands when `name` is unknown or needs them. */
export async function loadCommands(name?: string): Promise<Command[]> {
  const found = entries.find(({ names }) => name !== undefined && names.includes(name))
  const wanted = found && name !== needsAll ? [found] : entries
  return (await Promise.all(wanted.map(({ load }) => load()))).flat()
}
