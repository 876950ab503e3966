import { join } from 'node:path'
import { wantedBy } from '../artefacts/wanted.js'
import type { Host } from '../host.js'
import { limits } from '../limits.js'
import { sleep } from '../machine.js'
import { allowedFor, allowedUser, type User } from '../permissions/allow-list.js'
import { roleOfName } from '../permissions/bindings.js'
import { makeWorkFolder } from '../permissions/own-files.js'
import type { Order } from '../protocol.js'
import { hasJoinedBefore, lastGoodFolder, removeOldFolders } from '../state/last-good.js'
import type { Launch } from '../state/saved-state.js'
import { folderNameOf } from '../state/state-file.js'
import type { Instance } from '../supervise/instance.js'
import { upTargetOf } from './launch.js'
import { isFree, type PortNumbers, type Ports } from './ports.js'

/**
 * Gets all that a process needs to start: user, artefact, ports, credential. It stores the last two in `saved`. Rejects
 * with a reason for people.
 */
export async function prepare(instance: Instance, order: Order, ports: Ports): Promise<Launch> {
  const { host, folder, saved } = instance
  const allowed = allowedFor(host.allowed, roleOfName(order.path), order.program)
  const user = allowedUser(allowed, order.program.user)
  const cwd = (await artefactFolder(instance, order, user)) ?? allowed.folders[0]
  saved.ports = await freePorts(instance, order, ports)
  // Called only to throw early if `deploy.up` names an unknown port.
  upTargetOf({ order, ports: saved.ports, address: host.address })
  const data = await dataFolder(host, order, user)
  // A crashed process keeps its credential, so that its restart needs no keeper.
  if (saved.token === '') {
    saved.token = host.newToken()
    instance.setState('launching')
    // The report carries the token's hash, which the keepers need before the process can join with the token.
    await instance.whileCurrent(order, Promise.race([host.report(), sleep(host.machine, limits.credentialMs)]))
  }
  const stateDir = lastGoodFolder(folder, `state-${user.name}`, order.program)
  await removeOldFolders(host.machine, folder, saved, order.program)
  // On a full disk the process runs without the folder.
  await host.machine.makePrivateFolder(stateDir, user.uid)
  const needsKeepers = !hasJoinedBefore(saved, order.program)
  return {
    order,
    user,
    cwd,
    data,
    ports: saved.ports,
    address: host.address,
    marker: folder,
    token: saved.token,
    stateDir,
    lastGoodKey: saved.lastGoodKey,
    needsKeepers,
  }
}

async function artefactFolder(instance: Instance, order: Order, user: User): Promise<string | undefined> {
  const { host, folder, saved } = instance
  const artefact = wantedBy(order.program, roleOfName(order.path))
  if (!artefact) return undefined
  if (saved.report.state === 'placed') instance.setState('fetching')
  let isWaiting = true
  // A failed instance keeps its reason and reports no progress, because each report costs the keepers a write.
  const onProgress = (text: string): void => {
    if (isWaiting && saved.report.state !== 'failed') instance.setState('fetching', text)
  }
  const shared = await instance.whileCurrent(order, host.artefacts.fetch(artefact, onProgress)).finally(() => {
    isWaiting = false
  })
  // Rendered files need a private copy of the artefact, because two processes may get different values.
  return order.program.render ? makeWorkFolder(shared, folder, user) : shared
}

/** Opens the data folder. A lost folder is an error, because a new empty one would hide the loss. */
async function dataFolder(host: Host, order: Order, user: User): Promise<string | undefined> {
  const { path, program, pin } = order
  if (!program.data) return undefined
  if (!pin) throw new Error('the keepers have not pinned it to this host')
  // A pin ties the instance to this host. `made` means that the folder has existed here before.
  if (pin === 'made' && !(await host.data.list()).includes(path)) {
    const folder = join(host.dataDir, 'data', folderNameOf(path))
    throw new Error(
      `its data folder ${folder} is missing: put it back, or keeper data move ${path.split('/')[2]} --empty`,
    )
  }
  return host.data.open(path, user)
}

/** Waits until the instance's previous ports are free. If they stay in use, it chooses others. */
async function freePorts(instance: Instance, order: Order, ports: Ports): Promise<PortNumbers> {
  const { host, saved } = instance
  const chosen = await ports.choose(order.program.ports, saved.ports)
  const deadline = host.machine.monotonicMs() + limits.portWaitMs
  for (const port of Object.values(chosen))
    while (!(await isFree(port))) {
      // Without former ports, `choose` takes only free ones.
      if (host.machine.monotonicMs() > deadline) return ports.choose(order.program.ports, {})
      instance.setState('launching', {
        reason: `waits for port ${port}, which is still taken`,
        cause: { kind: 'port-taken', port },
      })
      await instance.whileCurrent(order, sleep(host.machine, limits.pollMs))
    }
  return chosen
}
