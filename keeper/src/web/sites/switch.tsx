import type { VNode } from 'preact'
import { ALL_SITES } from '../../client/sites/overview-types.js'
import { currentAddress, siteHref } from '../address.js'
import { site } from '../settings.js'
import { t } from '../words.js'
import { useSiteNames } from './api.js'

/** These views show something that only one site has, such as a revision. */
const ofOneSite: Readonly<Record<string, string>> = {
  process: 'processes',
  profile: 'profiles',
  timeline: 'timeline',
  edit: 'config',
}

/** Opens the same view at another site. */
export function SiteSwitch(): VNode {
  const names = useSiteNames()
  const open = (other: string): void => {
    const { view, name } = currentAddress()
    const list = ofOneSite[view]
    location.assign(other === ALL_SITES ? siteHref(other) : list ? siteHref(other, list) : siteHref(other, view, name))
  }
  return (
    <select class="site" aria-label={t('Site')} value={site} onChange={(event) => open(event.currentTarget.value)}>
      {[...new Set([ALL_SITES, ...names, site])].map((name) => (
        <option key={name} value={name}>
          {name === ALL_SITES ? t('All sites') : name}
        </option>
      ))}
    </select>
  )
}
