/** Shows which keepers and agents run which version. */

import type { VNode } from 'preact'
import type { Versions } from '../../features/console/types.js'
import { sentence, t } from '../words.js'
import { mark, mono } from './inline.js'

/** A list of hosts names only so many. The view of hosts finds all by their version. */
const agentsNamedMax = 5

function groupLine({ version, keepers, agents }: Versions['groups'][number]): VNode {
  const who = [
    keepers.length > 0 && t('keeper {1}|keepers {1}', keepers.length, keepers.join(t(', '))),
    agents.length > agentsNamedMax
      ? t('{0} agents', agents.length)
      : agents.length > 0 && t('agent {1}|agents {1}', agents.length, agents.join(t(', '))),
  ]
    .filter(Boolean)
    .join(' · ')
  return (
    <p key={version} class="dim">
      {version ? sentence('Version {0}: {1}', mono(version), who) : t('Version unknown: {0}', who)}
    </p>
  )
}

export const versionLines = ({ isMixed, groups }: Versions): VNode => (
  <div class="versions">
    {isMixed && (
      <p>
        {mark('change')}
        {t('The versions are mixed. That is normal during an upgrade.')}
      </p>
    )}
    {groups.map(groupLine)}
  </div>
)
