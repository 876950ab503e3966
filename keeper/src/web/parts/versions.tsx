/** Shows which keepers and agents run which version. */

import type { VNode } from 'preact'
import type { Versions } from '../../features/console/types.js'
import { sentence, t } from '../words.js'
import { markedLine, mono } from './inline.js'

function groupLine({ version, keepers, agents, agentCount }: Versions['groups'][number]): VNode {
  const who = [
    keepers.length > 0 && t('keeper {1}|keepers {1}', keepers.length, keepers.join(t(', '))),
    agentCount > agents.length
      ? t('{0} agents', agentCount)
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
  <div>
    {isMixed && markedLine('change', t('The versions are mixed. That is normal during an upgrade.'))}
    {groups.map(groupLine)}
  </div>
)
