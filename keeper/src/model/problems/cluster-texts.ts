import { type ProblemTexts, type Sentence, verbatim } from './sentence.js'

const resume = ['keeper', 'control', 'resume']
// A brake is an automatic pause of deployments, after many hosts fell silent or after a restore.
const liftBrakes = ['keeper', 'control', 'lift-brakes']

const keepWhenCutOff = { name: 'whenCutOff: keep' }
const othersTakeOver: Sentence = ['If the other keepers do better, they take over from it.']

/** Says how many more keepers may fail. `spare` is negative if the quorum is lost already. */
function keepersLeft(spare: number): Sentence[] {
  if (spare < 0) return []
  if (spare === 0) return [['The other keepers go on. If one more fails, nothing can be published.']]
  return [['The other keepers go on.']]
}

export const clusterTexts = {
  // `reason` is the keeper that finds no leader. It is empty for an outage that a later leader has recorded.
  'no-leader': ({ subject, reason }) => ({
    title: reason ? ['Keeper {0} finds no leader', reason] : ['The keepers have no leader'],
    detail: [
      reason
        ? ['Nothing can be changed through it. What is shown may be old.']
        : ['Nothing can be changed. Processes keep their values. What is shown may be old.'],
      reason
        ? [
            'If the other keepers reach each other, they go on. If not, processes keep their values, and slot holders stop unless their role file says {0}.',
            keepWhenCutOff,
          ]
        : ['Slot holders stop, unless their role file says {0}.', keepWhenCutOff],
    ],
    advice: [
      ['More than half of the keepers must run and reach each other. Look at these: {0}.', { name: subject || '–' }],
    ],
    command: ['keeper', 'member', 'list'],
  }),
  'disk-hung': ({ subject, reason }) => ({
    title: ['The disk of keeper {0} hangs', subject],
    detail: [othersTakeOver, verbatim(reason)],
    advice: [
      ['On its host, read what the kernel says about the disk. The keeper returns by itself when the disk does.'],
    ],
    command: ['dmesg'],
  }),
  'disk-slow': ({ subject, reason }) => ({
    title: ['The disk of keeper {0} is slow', subject],
    detail: [othersTakeOver, verbatim(reason)],
    advice: [['On its host, see what else uses the disk of the data folder:']],
    command: ['iostat', '-x', '1', '5'],
  }),
  'keeper-cut-off': ({ subject, reason }) => ({
    title: ['Keeper {0} is cut off from the leader', subject],
    detail: [othersTakeOver, verbatim(reason)],
    advice: [['Check the network between the peer addresses of the keepers, in both directions:']],
    command: ['keeper', 'member', 'list'],
  }),
  'keeper-behind': ({ subject, reason }) => ({
    title: ['Keeper {0} makes no progress', subject],
    detail: [othersTakeOver, verbatim(reason)],
    advice: [['Keep the other keepers running, and read the log of this one.']],
  }),
  'keeper-starved': ({ subject, reason }) => ({
    title: ['Keeper {0} gets too little CPU', subject],
    detail: [othersTakeOver, verbatim(reason)],
    advice: [['On its host, look for busy programs, swapping and a CPU limit:']],
    command: ['vmstat', '1', '5'],
  }),
  quota: () => ({
    title: ['The store is full'],
    detail: [['Writes that need room are refused.']],
    advice: [['Delete keys that you do not need. Their room returns with the next compaction.']],
    command: ['keeper', 'kv', '--help'],
  }),
  'disk-low': ({ subject }) => ({
    title: subject
      ? ['The disk of keeper {0} is almost full', subject]
      : ['The disks of other keepers are almost full'],
    detail: [['Writes that need room are refused.']],
    advice: [['Make room on the file system of the data folder. No restart is needed.']],
    command: ['df', '-h'],
  }),
  brake: ({ reason }) => ({
    title: ['Many hosts fell silent at once'],
    detail: [['Keeper replaces no process and begins no rollout step.'], verbatim(reason)],
    advice: [['Check the network first. If the hosts are really gone, let Keeper replace their processes:']],
    command: liftBrakes,
  }),
  restored: ({ reason }) => ({
    title: ['Deployments wait after a restore or rollback'],
    detail: [verbatim(reason)],
    advice: [['Publish what the keepers lack. Then let Keeper bring the processes to their role files:']],
    command: liftBrakes,
  }),
  'went-back': ({ reason }) => ({
    title: ['The keepers have lost changes'],
    detail: [['Processes follow the next publish.'], verbatim(reason)],
    advice: [['Find out whether their machines or disks were set back. Then publish the files again:']],
    command: ['keeper', 'apply', '--help'],
  }),
  clock: ({ subject, reason }) => ({
    title: ['The clock of {0} differs from the others', subject],
    detail: [verbatim(reason)],
    advice: [['See whether time synchronisation works on that machine:']],
    command: ['timedatectl'],
  }),
  paused: ({ reason }) => ({
    title: ['Control is paused'],
    detail: [['Slots, events and schedules are paused.'], verbatim(reason)],
    advice: [['When the reason is gone, let them go on:']],
    command: resume,
  }),
  'bad-change': ({ role, reason, rollout, undo }) => {
    const accept = { name: `keeper rollout resume r${rollout}` }
    const advice: Sentence = undo
      ? [
          'The keepers do not take it back by themselves. {0} takes it back, and {1} accepts it.',
          { name: `keeper undo r${rollout}` },
          accept,
        ]
      : ['It is a first publish, or later changes build on it. Publish a correction, or accept it with {0}.', accept]
    return {
      title: ['Processes fail with {0}, and it stays live', `r${rollout}`],
      detail: [verbatim(`${role}: ${reason}`)],
      advice: [advice, ['This shows the evidence, and the commands that fit:']],
      command: ['keeper', 'rollout', `r${rollout}`],
    }
  },
  reverted: ({ subject, reason }) => ({
    title: ['A change of {0} went back', subject],
    detail: [verbatim(reason)],
    advice: [['Its configs are held, and the status lists them. Correct or revert the files, and apply them.']],
    command: ['keeper', 'rollout', subject],
  }),
  'rollout-stuck': ({ subject, reason, rollout }) =>
    rollout
      ? {
          title: ['The rollout of {0} is stuck', subject],
          detail: [verbatim(reason)],
          advice: [
            [
              'It goes on by itself when evidence comes. {0} skips failing or silent processes, but not the restart budget. {1} takes it back.',
              { name: 'keeper rollout resume' },
              { name: 'keeper undo' },
            ],
            ['This shows the evidence, and the commands that fit:'],
          ],
          command: ['keeper', 'rollout', subject],
        }
      : {
          title: ['Processes of {0} still run a change that was taken back', subject],
          detail: [verbatim(reason)],
          advice: [
            [
              'The restart budget is used up. Repair what they wait for, or raise {0} in the role file:',
              { name: 'away' },
            ],
          ],
          command: ['keeper', 'ps', subject],
        },
  'keeper-silent': ({ subject, count, keeper }) => ({
    title: ['Keeper {0} does not answer', subject],
    detail: [
      ...(count > 0
        ? [['{0} process at {1} is unknown.|{0} processes at {1} are unknown.', count, subject] as const]
        : []),
      ...keepersLeft(keeper?.spare ?? 0),
    ],
    advice: [['On its host, {0}, see whether it runs:', { name: keeper?.peer.replace(/:\d+$/, '') ?? '' }]],
    command: ['systemctl', 'status', 'keeper'],
  }),
  'host-silent': ({ subject }) => ({
    title: ['The agent of {0} does not answer', subject],
    detail: [['No process is started or stopped on {0}.', subject]],
    advice: [['See whether the host and its agent run. The processes of a lost host move by themselves.']],
    command: ['keeper', 'host', 'list'],
  }),
  'drain-stuck': ({ subject, count }) => ({
    title: ['{0} process cannot leave host {1}|{0} processes cannot leave host {1}', count, subject],
    detail: [['The host is drained, but it is not empty.']],
    advice: [['Add a host that fits, stop the processes, or resume the host. This says why each stays:']],
    command: ['keeper', 'ps', `host=${subject}`],
  }),
  'tree-closed': ({ subject, reason }) => ({
    title: ['The import of the ZooKeeper path {0} has not finished', subject.replace(/^zk:/, '')],
    detail: [verbatim(reason)],
    advice: [['Its clients are not served until the path opens.']],
  }),
  bridge: ({ subject, reason, count }) => ({
    title: [
      'The ZooKeeper bridge has a fault at {1}|The ZooKeeper bridge has {0} faults at {1}',
      count,
      subject.replace(/^zk:/, ''),
    ],
    detail: [verbatim(reason)],
    advice: [['Take the step named above. The bridge then catches up by itself. Its other lines are not affected.']],
  }),
  handler: ({ subject, reason, count }) => ({
    title: ['A handler of {1} does not finish {0} event|Handlers of {1} do not finish {0} events', count, subject],
    detail: [verbatim(reason)],
    advice: [
      ['Keeper tries again. Read the log of the handler. If it does harm, pause all slots, events and schedules:'],
    ],
    command: ['keeper', 'control', 'pause'],
  }),
  'source-refused': ({ subject, reason }) => ({
    title: ['An edit was refused'],
    detail: [['{0}', { name: reason }], ['Processes keep the last good values.']],
    advice: [['Correct the file and save it. Until then, {0} publishes nothing.', { name: subject }]],
  }),
  recovering: ({ subject, reason }) => ({
    title: ['Keeper {0} is not ready', subject],
    detail: [['Its condition is {0}.', `“${reason}”`]],
    advice: [['Keep the other keepers running, and read the log of this one.']],
  }),
  disagreement: ({ reason }) => ({
    title: ['The keepers were started with different options'],
    detail: [verbatim(reason)],
    advice: [['Restart the keepers that differ with the same options, one at a time.']],
  }),
  certificate: ({ reason }) => ({
    title: ['A certificate needs renewal'],
    detail: [verbatim(reason)],
    advice: [['Replace the files of the certificate. A keeper reads them without a restart.']],
  }),
  backup: ({ reason }) => ({
    title: ['The keepers have no recent backup'],
    detail: [verbatim(reason)],
    advice: [
      ['{0} makes one.', { name: 'keeper snapshot save --out FILE' }],
      ['On the host of a keeper, see why the timer did not, with {0} and:', { name: 'journalctl -u keeper-backup' }],
    ],
    command: ['systemctl', 'status', 'keeper-backup'],
  }),
  fenced: ({ role, reason }) => ({
    title: ['A process of {0} runs on after a newer one took its name', role],
    detail: [['It gets no changes, and may still serve.'], verbatim(reason)],
    advice: [['Stop it, or give each process its own instance name.']],
    command: ['keeper', 'ps', '--all', role],
  }),
  crowded: ({ role, reason, pinned }) => ({
    title: ['The processes of {0} are not spread by {1}', role, { name: 'place.apart' }],
    detail: [['One failure can take more of them than it has to.'], verbatim(reason)],
    advice: [
      pinned === undefined
        ? ['A restart moves them apart, within the restart budget:']
        : ['Its data folder keeps {0} on its host. Move it with its data:', pinned],
    ],
    command: pinned === undefined ? ['keeper', 'restart', role] : ['keeper', 'data', 'move', pinned, '--help'],
  }),
  warning: ({ subject, reason }) => ({
    title:
      subject === '_keeper/access'
        ? ['A part of the access file has no effect']
        : ['Keeper {0} has a warning', subject],
    detail: [verbatim(reason)],
    advice: [['Take the step that the warning names.']],
  }),
  unread: ({ reason }) => ({
    title: ['This list is incomplete'],
    detail: [verbatim(reason)],
    advice: [['If this lasts, ask another keeper.']],
  }),
} satisfies Partial<ProblemTexts>
