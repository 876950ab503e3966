/**
 * The topics of requests between members, each with the cluster version from which every member understands it. A
 * new topic gets the next version. A request or response that changes its meaning needs a new topic.
 */
export const topicSince = {
  space: 0,
  members: 0,
  'push.instances': 0,
  'push.ledger': 0,
  'push.ledger-change': 0,
  'push.readers': 5,
  'leases-renewed': 5,
  'lease-ages': 5,
  'control.answers': 5,
  'control.deliver': 5,
  'control.loads': 5,
  'control.progress': 5,
  'control.seen': 5,
  'control.served': 5,
  'control.strategy': 5,
  'deploy.ask': 5,
  'rollout.progress': 5,
  'rollout.reports': 5,
  'telemetry.kept': 5,
  'telemetry.profile': 5,
  'telemetry.read': 5,
  'telemetry.revisions': 5,
  'telemetry.series': 5,
  'telemetry.usage': 5,
  'controllers.failing': 7,
  'problems.report': 8,
  'zookeeper.shut-out': 11,
  'stacks.read': 12,
  'telemetry.problem-find': 12,
  'telemetry.problem-take': 12,
  'processes.rows': 13,
  'push.types': 13,
  'clock.read': 13,
  'control.polled': 13,
  'control.users': 13,
  vitals: 13,
} as const

export type Topic = keyof typeof topicSince
