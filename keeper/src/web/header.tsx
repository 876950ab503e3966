/** The page header and the global keyboard shortcuts. */

import type { VNode } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { LiveViews, Summary } from '../features/console/types.js'
import { hrefOf } from './address.js'
import { getView, now } from './api.js'
import { Dialog } from './parts/dialog.js'
import { instanceOf } from './parts/inline.js'
import { zoneName } from './parts/time.js'
import { choose, namespace, settings, site, switchTime } from './settings.js'
import { SiteSwitch } from './sites/switch.js'
import { type Phrase, t } from './words.js'

const tabs = [
  ['', 'Now'],
  ['processes', 'Processes'],
  ['config', 'Configs'],
  ['rollouts', 'Rollouts'],
  ['timeline', 'Timeline'],
  ['profiles', 'Profiles'],
  ['roles', 'Roles'],
  ['hosts', 'Hosts'],
] as const

const keys = [
  ['1 … 8', 'the views'],
  ['/', 'Go to a process or config'],
  ['j k ↑ ↓', 'rows of a table'],
  ['Enter', 'open'],
  ['c', 'copy the first command'],
  ['u', 'Times: UTC or yours'],
  ['Esc', 'Close'],
] as const

const element = (selector: string): HTMLElement | null => document.querySelector(selector)

/** Moves the focus by `step` table rows, to the row's first visible link or button. */
function moveInRows(step: number): void {
  const rows = [...document.querySelectorAll('main table:not(.map) tbody tr')]
  // `offsetParent` is null for an element that is not displayed.
  const links = rows.flatMap(
    (row) => [...row.querySelectorAll<HTMLElement>('a, button')].find((link) => link.offsetParent) ?? [],
  )
  const at = links.findIndex((link) => link.closest('tr')?.contains(document.activeElement))
  links[at < 0 ? 0 : at + step]?.focus()
}

function onKey(event: KeyboardEvent, showKeys: () => void): void {
  const target = event.target as HTMLElement
  if (event.ctrlKey || event.metaKey || event.altKey || element('dialog[open]')) return
  if (target.matches('input, select, textarea')) {
    if (event.key === 'Escape') target.blur()
    return
  }
  const effects: Record<string, () => unknown> = {
    ...Object.fromEntries(tabs.map(([view], at) => [at + 1, () => location.assign(hrefOf(view))])),
    ...(target.closest('tbody') && { ArrowDown: () => moveInRows(1), ArrowUp: () => moveInRows(-1) }),
    j: () => moveInRows(1),
    k: () => moveInRows(-1),
    c: () => element('main .cmd button')?.click(),
    u: switchTime,
    '/': () => element('#top input')?.focus(),
    '?': showKeys,
  }
  if (event.key in effects) event.preventDefault()
  effects[event.key]?.()
}

const noNames = { configs: [], processes: [] }

const namesLike = (q: string): Promise<LiveViews['names']> => getView('names', { q }).catch(() => noNames)

/** Returns the link for text in the "Go to" field: a revision, an exact config, process or host, or else a search. */
async function hrefFor(text: string): Promise<string> {
  if (/^r\d+$/.test(text)) return hrefOf('timeline', text)
  const { configs, processes, hosts = [] } = await namesLike(text)
  if (configs.includes(text)) return hrefOf('config', text)
  if (processes.some((path) => path === text || instanceOf(path) === text)) return hrefOf('process', text)
  if (hosts.includes(text)) return hrefOf('hosts', '', { q: text })
  return hrefOf(processes[0] ? 'processes' : hosts[0] && !configs[0] ? 'hosts' : 'config', '', { q: text })
}

function GoTo(): VNode {
  const [names, setNames] = useState<LiveViews['names']>(noNames)
  const go = async (field: HTMLInputElement): Promise<void> => {
    const text = field.value.trim()
    field.value = ''
    if (text) location.hash = await hrefFor(text)
  }
  return (
    <label>
      <input
        list="names"
        placeholder={t('Go to…')}
        aria-label={t('Go to a process or config')}
        onInput={(event) => namesLike(event.currentTarget.value).then(setNames)}
        onKeyDown={(event) => event.key === 'Enter' && !event.isComposing && go(event.currentTarget)}
      />
      <datalist id="names">
        {[...names.configs, ...names.processes, ...(names.hosts ?? [])].map((name) => (
          <option value={name} />
        ))}
      </datalist>
    </label>
  )
}

export function LanguageButton(): VNode {
  const isChinese = settings.lang === 'zh'
  return (
    <button type="button" class="plain" onClick={() => choose('lang', isChinese ? 'en' : 'zh')}>
      {isChinese ? 'English' : '中文'}
    </button>
  )
}

export function Header({ tab, summary }: { readonly tab: Phrase; readonly summary: Summary | undefined }): VNode {
  const [showsKeys, setShowsKeys] = useState(false)
  useEffect(() => addEventListener('keydown', (event) => onKey(event, () => setShowsKeys(true))), [])
  return (
    <div>
      <button type="button" class="skip" onClick={() => element('main')?.focus()}>
        {t('to the content')}
      </button>
      <a class="name" href={hrefOf('')}>
        Keeper {namespace}
      </a>
      {site && <SiteSwitch />}
      <nav>
        {tabs.map(([view, title]) => (
          <a href={hrefOf(view)} aria-current={title === tab ? 'page' : undefined}>
            {t(title)}
            {view === '' && summary && summary.problems > 0 && <b>{summary.problems}</b>}
          </a>
        ))}
      </nav>
      <GoTo />
      <div class="tools">
        <button type="button" class="plain" title={t('Times: UTC or yours')} onClick={switchTime}>
          {zoneName(now())}
        </button>
        <LanguageButton />
        <button type="button" class="plain narrow-off" aria-label={t('Keys')} onClick={() => setShowsKeys(true)}>
          ?
        </button>
      </div>
      {showsKeys && (
        <Dialog title={t('Keys')} onClose={() => setShowsKeys(false)}>
          <table>
            <tbody>
              {keys.map(([key, effect]) => (
                <tr>
                  <td>
                    <kbd>{key}</kbd>
                  </td>
                  <td>{t(effect)}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </Dialog>
      )}
    </div>
  )
}
