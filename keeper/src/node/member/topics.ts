import { sinceVersion } from '../../base/cluster-versions.js'

/**
 * The topics of requests between members, each with the cluster version from which every member understands it. A
 * new topic gets the next version. A request or response that changes its meaning needs a new topic.
 */
export const topicSince = {
  space: sinceVersion.always,
  members: sinceVersion.always,
  'push.instances': sinceVersion.always,
  'push.ledger': sinceVersion.always,
  'push.ledger-change': sinceVersion.always,
  'push.readers': sinceVersion.httpReaders,
  'leases-renewed': sinceVersion.leaseAges,
  'lease-ages': sinceVersion.leaseAges,
  'control.answers': sinceVersion.control,
  'control.deliver': sinceVersion.control,
  'control.loads': sinceVersion.control,
  'control.progress': sinceVersion.control,
  'control.seen': sinceVersion.control,
  'control.served': sinceVersion.control,
  'control.strategy': sinceVersion.control,
  'deploy.ask': sinceVersion.agents,
  'rollout.progress': sinceVersion.rollouts,
  'rollout.reports': sinceVersion.rollouts,
  'telemetry.kept': sinceVersion.telemetry,
  'telemetry.profile': sinceVersion.telemetry,
  'telemetry.read': sinceVersion.telemetry,
  'telemetry.revisions': sinceVersion.telemetry,
  'telemetry.series': sinceVersion.telemetry,
  'telemetry.usage': sinceVersion.telemetry,
  'controllers.failing': sinceVersion.failingControllers,
  'problems.report': sinceVersion.problems,
  'zookeeper.shut-out': sinceVersion.treeEdits,
  'stacks.read': sinceVersion.stacks,
  'telemetry.problem-find': sinceVersion.evidence,
  'telemetry.problem-take': sinceVersion.evidence,
  'processes.rows': sinceVersion.status,
  'push.types': sinceVersion.processTypes,
  'clock.read': sinceVersion.clocks,
  'control.polled': sinceVersion.drains,
  'control.users': sinceVersion.drains,
  vitals: sinceVersion.vitals,
  'leases-renewed-delayed': sinceVersion.delays,
  'problems.notice': sinceVersion.status,
  'space.check': sinceVersion.spaceChecks,
  'telemetry.range': sinceVersion.mergedProfiles,
  'telemetry.files': sinceVersion.mergedProfiles,
  'telemetry.unasked': sinceVersion.mergedProfiles,
  'zookeeper.limits': sinceVersion.portLimits,
} as const

export type Topic = keyof typeof topicSince
