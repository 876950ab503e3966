/** The lists of keepers and hosts for a command that shows them in passing. Each is undefined if its call fails. */

import type { HostsResponse__Output, MembersResponse__Output } from '@keeper/proto'
import type { Asking, ClientContext } from './types.js'

export const membersIfKnown = ({
  client,
}: Pick<ClientContext, 'client'>): Promise<MembersResponse__Output | undefined> =>
  client.call('members', 'List', { orOld: true }).catch(() => undefined)

export const hostsIfKnown = ({ client, namespace }: Asking): Promise<HostsResponse__Output | undefined> =>
  client.call('deploy', 'Hosts', { namespace, orOld: true }).catch(() => undefined)
