/**
 * The permission rule of every operation: gRPC methods, frames and calls of the session stream, and HTTP paths.
 * `table.test.ts` fails for an operation without a row. Only the plan of a change set shows which names it touches,
 * so `changes.ts` checks those.
 */

import type * as Wire from '@keeper/proto'
import type { Plain } from '@keeper/proto'
import type { Permission } from '../../model/records/access.js'
import { labelsOfPath, parseSelector, selectPaths } from '../../model/selector.js'
import { ALL_NAMES } from '../../session/rights.js'
import {
  type ConfigRequest,
  mayJoin,
  type Requester,
  type Rule,
  requireAudience,
  requireJoin,
  requireLease,
  requireRead,
  requireRequest,
  requireSomeSecret,
  requireTarget,
  requireTxn,
} from './rules.js'
import type { SourceUse } from './sources.js'
import * as views from './views.js'

type Body = Readonly<Record<string, unknown>>

const anyone: Rule = { needs: 'nothing' }
const admin: Rule = { needs: ['all'] }
const reader: Rule = { needs: ['read'] }
/** Operations of a process on its own session. Its hello frame has passed `requireJoin`. */
const joined: Rule = { needs: ['join', 'agent'] }

const on = (permission: Permission, field = 'name'): Rule => ({
  needs: [permission],
  check: (request: Body, requester) => requester.require(permission, String(request[field])),
})

/** Requires the permission on all names, which only an access line without `on` grants. */
const everywhere = (permission: Permission): Rule => ({
  needs: [permission],
  check: (_request, requester) => requester.require(permission, ALL_NAMES),
})

const onTarget = (permission: Permission): Rule => ({
  needs: [permission],
  check: ({ target }: { target: string }, requester) => requireTarget(requester, permission, target),
})

/** Like `onTarget`, but the target may match only exited instances. The handler finds those and filters them. */
const onEndedTarget = (permission: Permission): Rule => ({
  needs: [permission],
  check({ target }: { target: string }, requester) {
    const isSeen = (path: string): boolean => requester.may('read', path) || requester.may(permission, path)
    if (parseSelector(target).path || selectPaths(requester.store, target).some(isSeen))
      requireTarget(requester, permission, target)
  },
})

/** Filters the response's array `list`: it keeps the rows whose `field` the client may read. */
const listing = (list: string, field: string): Rule => ({
  needs: ['read'],
  show: (response: Record<string, Record<string, string>[]>, requester) => ({
    [list]: views.rowsBy(field, requester, response[list]),
  }),
})

const config: Rule = {
  needs: ['read'],
  check({ name, asInstance }: Wire.GetConfigRequest__Output, requester) {
    requester.require('read', name)
    if (asInstance !== '') requireTarget(requester, 'read', { instance: asInstance })
  },
}

const ledger: Rule = {
  needs: ['read'],
  // An empty name asks for all configs, and `show` filters those.
  check: ({ name }: Wire.LedgerRequest__Output, requester) => name === '' || requester.require('read', name),
  show: views.ledger,
}

const edit: Rule = {
  needs: ['publish', 'deploy'],
  check: ({ header }: Wire.EditRequest__Output, requester) => header && requester.require('publish', header.name),
}

/** The rule for an apply or a plan. It requires `permission` on each config whose hold the request releases. */
const releasing = (needs: Rule['needs'], permission: Permission): Rule => ({
  needs,
  check({ header }: Wire.ApplyRequest__Output, requester) {
    for (const name of header?.release ?? []) requester.require(permission, name)
  },
})

/** Throws unless the client may read, publish or undo each name. */
function requireKnown(names: readonly string[], requester: Requester): void {
  for (const name of names)
    if (!requester.may('publish', name) && !requester.may('undo', name)) requester.require('read', name)
}

/** A client that may join as any process may discover every role. Other clients need `read` on the role. */
const discovery = <Request>(roleOf: (request: Request) => string): Rule => ({
  needs: ['read', 'join'],
  check: (request: Request, requester) => requester.maySome('join') || requester.require('read', roleOf(request)),
})

const lock: Rule = {
  needs: ['write'],
  check: ({ name }: Plain.LockAcquire, requester) => requester.require('write', `kv:${name}`),
}

const storing: Rule = {
  needs: ['publish', 'write'],
  check: ({ name }: Body, requester) =>
    requester.may('write', `secret:${name}`) || requester.require('publish', `secret:${name}`),
}

export const table: Readonly<Record<string, Rule>> = {
  'Health.Check': anyone,
  'Health.Watch': anyone,
  'Health.List': anyone,

  'Configs.Apply': { ...releasing(['publish', 'deploy'], 'undo'), show: views.applied },
  'Configs.Get': config,
  'Configs.Watch': config,
  'Configs.List': listing('configs', 'name'),
  'Configs.History': { ...on('read'), show: views.history },
  'Configs.Rollback': on('undo'),
  'Configs.Release': on('undo'),
  'Configs.Ledger': ledger,
  'Configs.WatchLedger': ledger,
  'Changes.Plan': { ...releasing(['read', 'publish', 'deploy'], 'read'), show: views.planned },
  /** The configs of a directory that is applied or planned, changed or not. */
  compiled: {
    needs: ['read', 'publish', 'deploy'],
    check({ names, takeover }: { names: readonly string[]; takeover: boolean }, requester) {
      for (const name of names) {
        // A takeover claims a whole prefix. Otherwise the directory may contain configs that the client may only read.
        if (takeover) requester.require('publish', `${name.replace(/^_keeper\/roles\//, '').split('/')[0]}/`)
        else if (!name.startsWith('_') && !requester.may('read', name)) requester.require('publish', name)
      }
    },
  },
  /** The source that a directory is applied or planned as. */
  source: { needs: ['read', 'publish', 'deploy'], check: (use: SourceUse, requester) => requester.requireSource(use) },
  'Changes.Follow': {
    needs: ['read', 'publish', 'deploy', 'undo'],
    // A request without names needs the permission on all names.
    check: ({ names }: Wire.FollowRequest__Output, requester) =>
      requireKnown(names.length > 0 ? names : [''], requester),
    show: views.followed,
  },
  'Changes.FindChangeSet': { needs: ['undo', 'read'], show: views.foundChangeSet },
  'Changes.Undo': { needs: ['undo'] },
  'Changes.GuardedUndo': { needs: ['undo', 'read'] },
  'Changes.UndoPart': { needs: ['undo', 'read'] },
  'Changes.EndWave': { needs: ['publish', 'deploy', 'write'] },
  'Changes.PlanUndo': reader,
  'Changes.PlanRollback': on('read'),
  'Changes.GuardedRollback': {
    needs: ['undo', 'read'],
    check: ({ rollback, dryRun }: Wire.GuardedRollbackRequest__Output, requester) =>
      requester.require(dryRun ? 'read' : 'undo', rollback?.name ?? ''),
  },
  'Changes.Edit': edit,
  'Changes.GuardedEdit': edit,
  'Changes.Diff': on('read'),
  'Changes.Files': {
    needs: ['read'],
    check({ names }: Wire.FilesRequest__Output, requester) {
      for (const name of names) requester.require('read', name)
    },
  },
  'Changes.Explain': {
    ...config,
    show: ({ values = [], ...change }: Wire.ExplainResponse, requester) => ({
      ...views.withReason(change, requester),
      values: values.map((one) => views.explanation(one, requester)),
    }),
  },
  'Control.Pending': { needs: ['read'], show: views.pending },
  'Control.Approve': { needs: ['approve'], show: views.published },
  'Control.PlanApproval': { needs: ['read'], show: views.published },
  'Control.ApproveAhead': { needs: ['approve'] },
  'Control.Reject': { needs: ['approve'] },
  'Control.ChangeSets': { needs: ['read'], show: views.changeSets },
  'Control.Events': reader,
  'Rollouts.List': { needs: ['read'], show: views.rollouts },
  'Rollouts.Watch': { needs: ['read'], show: views.rollouts },
  'Rollouts.Pause': { needs: ['publish', 'undo'], show: views.rollouts },

  'Cluster.Identify': anyone,
  'Cluster.Status': { needs: ['read'], show: views.status },
  'Members.List': reader,
  // Its handler leaves out what the client may not read.
  'Problems.List': reader,
  'Members.Add': admin,
  'Members.Promote': admin,
  'Members.Remove': admin,
  'Members.TransferLeadership': admin,
  'Snapshots.Save': everywhere('backup'),
  'Snapshots.Confirm': everywhere('backup'),
  'Secrets.Put': { ...storing, show: views.secret },
  'Secrets.RollOut': storing,
  'Secrets.Plan': storing,
  'Secrets.List': { needs: ['read', 'publish', 'write'], check: requireSomeSecret, show: views.secrets },
  'Secrets.Remove': storing,
  'Secrets.Reseal': admin,
  'ZooKeeper.Import': admin,
  'ZooKeeper.Inspect': admin,
  'ZooKeeper.ListNodes': admin,
  'ZooKeeper.CloseSubtree': admin,
  'ZooKeeper.OpenSubtree': admin,
  'Access.CreateToken': admin,
  'Access.ListTokens': admin,
  'Access.RevokeToken': admin,
  'Access.Check': {
    needs: ['read', 'publish', 'undo', 'approve', 'write', 'command', 'deploy', 'join', 'agent'],
    // A client may ask about itself. Only an administrator may ask about another principal.
    check: ({ who }: Wire.CheckAccessRequest__Output, requester) =>
      who === requester.principal || requester.require('all', ALL_NAMES),
  },

  'Kv.Range': { needs: ['read'], check: requireRead },
  'Kv.Watch': { needs: ['read'], check: requireRead },
  'Kv.Txn': {
    needs: ['write', 'read'],
    check: ({ txn }: Wire.KvTxnRequest__Output, requester) => txn && requireTxn(txn, requester),
  },
  'Kv.Compact': { needs: ['write'], check: (_request, requester) => requester.require('write', 'kv:') },
  'Kv.LeaseGrant': { needs: ['write'] },
  'Kv.LeaseRevoke': { needs: ['write'], check: requireLease },
  'Kv.LeaseKeepAlive': { needs: ['write'], check: requireLease },

  'Operations.List': { needs: ['read'], show: views.processes },
  'Operations.Discover': discovery(({ role }: Wire.DiscoverRequest__Output) => role),
  // Its handler removes the commands that the client may not see before it truncates the list.
  'Operations.Commands': { needs: ['read'], show: views.commands },
  'Operations.Run': onTarget('command'),
  'Operations.Cancel': { needs: ['command'] },
  'Operations.SetStopped': onTarget('command'),
  'Operations.Stopping': { needs: ['command'] },
  'Operations.Automation': listing('troubles', 'role'),
  'Operations.SetPaused': { ...listing('troubles', 'role'), ...everywhere('command') },
  'Deploy.Hosts': reader,
  'Deploy.ChangeHost': everywhere('command'),
  'Deploy.DataFolders': reader,
  // Its handler finds the instance's role, and checks the permission on that role.
  'Deploy.ChangeData': { needs: ['deploy'] },
  'Deploy.Placements': reader,
  'Deploy.Runs': reader,
  'Deploy.Restart': onTarget('command'),
  // Its handler hides the processes that the client may not read.
  'Deploy.Action': { needs: ['command'] },
  'Deploy.Logs': onTarget('read'),
  'Deploy.Questions': on('agent', 'host'),
  'Deploy.Answer': on('agent', 'host'),
  'Stacks.Take': onEndedTarget('command'),
  'Stacks.Exits': onEndedTarget('read'),
  'Stacks.Offer': {
    needs: ['join'],
    check: ({ instance }: Wire.OfferStackRequest__Output, requester) => requireJoin(labelsOfPath(instance), requester),
  },
  'Telemetry.Usage': listing('processes', 'role'),
  'Telemetry.Series': on('read', 'instance'),
  'Telemetry.KeptProfiles': listing('profiles', 'instance'),
  'Telemetry.KeptProfile': reader,
  'Telemetry.MergeProfiles': onEndedTarget('read'),
  'Telemetry.Revisions': on('read'),
  'Telemetry.Profile': onTarget('command'),
  // Its handler switches profiling only for the names on which the client has the permission.
  'Telemetry.SetProfiling': { needs: ['command'] },

  'frame hello': { ...joined, check: requireJoin },
  'frame heartbeat': joined,
  'frame leave': joined,
  'frame acks': joined,
  'frame life': joined,
  'frame commandAcks': joined,
  'frame telemetry': joined,
  'frame discover': joined,
  // Each name, request and call in these frames is checked separately, so that a refusal does not end the stream.
  'frame subscribe': joined,
  'frame requests': joined,
  'frame calls': joined,
  subscribe: { ...joined, check: requireAudience },
  request: { needs: ['write', 'read'], check: requireRequest },
  'call kv.watch': { needs: ['read'], check: requireRead },
  'call agent.follow': { needs: ['agent'] },
  'call agent.report': { needs: ['agent'] },
  'call agent.drain': { needs: ['agent'] },
  'call agent.login': { needs: ['agent'] },
  'call agent.stack': { needs: ['agent'] },
  'call agent.answer': { needs: ['agent'] },
  'call lock.acquire': lock,
  'call lock.release': joined,
  'call life.hidden': joined,
  'call profile.part': joined,
  'call discover.ask': joined,
  'call command.run': {
    needs: ['command'],
    check: ({ target, labels }: Plain.CommandRun, requester) => requireTarget(requester, 'command', target ?? labels),
  },
  // Each event and strategy request is checked on delivery, so one forbidden handler does not block the others.
  'call handlers.serve': joined,
  'call handlers.done': joined,
  'call strategy.answer': joined,

  'http /healthz': anyone,
  'http /readyz': anyone,
  'http /metrics': everywhere('read'),
  'http /sd': reader,
  // Its handler requires `read` on the role or instance.
  'http /v1/profiles/TARGET': reader,
  'http /v1/discover/ROLE': discovery((path: string) => path.slice('/v1/discover/'.length)),
  'http /v1/configs/NAME': { needs: ['read', 'join'] },
  'http config': {
    needs: ['read', 'join'],
    check(wanted: ConfigRequest & { instance: string }, requester) {
      // A process of a role gets the configs in whose audience it is. Any other client needs `read`.
      if (mayJoin(wanted.labels, requester) && wanted.labels.role) return requireAudience(wanted, requester)
      requester.require('read', wanted.name)
      if (wanted.instance !== '') requireTarget(requester, 'read', { instance: wanted.instance })
    },
  },
  'http /v1/acks': { needs: ['join'] },
  'http ack': {
    needs: ['join'],
    check(wanted: ConfigRequest, requester) {
      requireJoin(wanted.labels, requester)
      requireAudience(wanted, requester)
    },
  },
  // The console's data and actions are calls of the methods above.
  'http /': anyone,
  'http /assets/FILE': anyone,
  'http /v1/console/VIEW': reader,
}
