import { Command } from 'commander'
import { invalidArgument } from '../../base/errors.js'
import { withContext } from '../context.js'

interface Flags {
  dataDir: string
  out: string
  yes?: boolean
}

export function recoverQuorumCommand(): Command {
  return new Command('recover-quorum')
    .description('Create a one-member cluster from a survivor’s data folder, after most members are permanently lost')
    .requiredOption('--data-dir <dir>', 'the survivor’s data folder; no keeper may be using it, and it is not changed')
    .requiredOption('-o, --out <dir>', 'the new data folder; must be empty or not exist')
    .option('--yes', 'recover; without this option, only print what may be lost')
    .addHelpText(
      'after',
      '\nExamples:\n  keeper member recover-quorum --data-dir /var/lib/keeper --out /var/lib/keeper-new\n  keeper member recover-quorum --data-dir /var/lib/keeper --out /var/lib/keeper-new --yes\n\nChoose the survivor with the highest last log entry. Each call gives the new cluster a new id, and an epoch above all\nearlier ones. Add the other members again with empty folders. Never start a folder of the old cluster again.',
    )
    .action(
      withContext<Flags, []>(async ({ output }, _args, { dataDir, out, yes }) => {
        const { examineRemains, recoverQuorum } = await import('../../main.js')
        const remains = await examineRemains(dataDir)
        const { identity, lastIndex, lastTerm, commit, lastWallMs, writtenWallMs, condition } = remains
        if (!output.json) {
          output.line([
            `${dataDir} is ${identity.memberName} of cluster ${identity.clusterId}, epoch ${identity.storeEpoch}`,
            `its log ends at entry ${lastIndex} of term ${lastTerm}${atTime(lastWallMs)}; it knows ${commit} to be committed; last written${atTime(writtenWallMs)}`,
            `lost: every write that the others acknowledged after entry ${lastIndex}${atTime(lastWallMs)}: their number is unknown`,
          ])
          if (lastIndex > commit)
            output.line(
              `${lastIndex - commit} entries after ${commit} may never have been acknowledged; they count from now on`,
            )
          if (condition === 'recovering')
            output.line('this folder is damaged too: acknowledged writes before its last entry may be missing too')
        }
        if (!yes) {
          if (output.json) output.value(remains)
          throw invalidArgument('nothing was done: add --yes to do it')
        }
        const made = await recoverQuorum(dataDir, out)
        if (output.json) output.value({ ...remains, made })
        else
          output.line(
            `${out} is ${made.memberName}, alone in the new cluster ${made.clusterId}, epoch ${made.storeEpoch} · start it: keeper serve --name ${made.memberName} --data-dir ${out}`,
          )
      }),
    )
}

const atTime = (wallMs: number): string => (wallMs === 0 ? '' : ` (${new Date(wallMs).toISOString()})`)
