import { Command } from 'commander'
import { invalidArgument } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { authorOf } from '../../client/git/author.js'
import { storedName } from '../../client/stored-name.js'
import { namesOf } from '../../client/undoing.js'
import { isWaveId } from '../../model/waves.js'
import { type Context, withContext } from '../context.js'

export const releaseCommand = (): Command =>
  new Command('release')
    .description('End the hold that a rollback, an undo or an edit put on a config')
    .argument('<name>', 'a config, such as push/room; or the id of a change, for all holds from it or from its undo')
    .option('--reason <text>', 'the reason, shown in `keeper events`', '')
    .addHelpText('after', '\nExamples:\n  keeper release push/room\n  keeper release 7c1d90e24b6a-1 --site all')
    .action(withContext<{ reason: string }, [string]>(release, { atSites: { heading: 'RESULT' } }))

async function release(context: Context, [given]: [string], { reason }: { reason: string }): Promise<undefined> {
  const { client, output, namespace } = context
  const ofChange = CHANGE_ID.test(given) ? await heldBy(context, given) : []
  for (const name of ofChange.length > 0 ? ofChange : [await storedName(context, given)]) {
    const { released } = await client.call('configs', 'Release', { name, namespace, reason, author: await authorOf() })
    if (output.json) output.value({ name, released })
    else if (released)
      output.line(`${name} released: its source may change it again; a watched folder tries its last edit at once`)
    else output.line(CHANGE_ID.test(name) ? `no hold here comes from a change ${name}` : `${name} was not held`)
  }
}

/** Matches no config, because a config's name has a slash. A revision is not accepted, because each site counts its own. */
const CHANGE_ID = /^[0-9a-f]{4,}(-\d+)?$/

/** The held configs of a change set, without those that a later change has held anew. */
async function heldBy({ client, namespace }: Context, id: string): Promise<string[]> {
  const { sets } = await client.call('control', 'ChangeSets', { namespace, limit: limits.undoChangeSetsMax })
  const { holds } = await client.call('cluster', 'Status', { namespace })
  const [set, other] = sets.filter((one) => (isWaveId(id) ? one.id === id : one.id.startsWith(id)))
  if (!set) return []
  if (other) throw invalidArgument(`${id} matches several change sets: give more of the id`)
  const later = new Set(sets.slice(0, sets.indexOf(set)).flatMap((one) => (one.action === 'undo' ? [] : namesOf(one))))
  return namesOf(set).filter((name) => holds.includes(name) && !later.has(name))
}
