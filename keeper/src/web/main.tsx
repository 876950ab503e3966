/** The root of the web console. It selects the view by the URL fragment, and long-polls the view's data. */

import { type ComponentChildren, type ComponentType, options, render, type VNode } from 'preact'
import { useEffect, useLayoutEffect, useState } from 'preact/hooks'
import { visible } from '../base/safe-text.js'
import { ALL_SITES } from '../client/sites/overview-types.js'
import type { LiveViews } from '../features/console/types.js'
import { currentAddress, hrefOf, type ViewProps } from './address.js'
import { type Live, needsLogin, useLive } from './api.js'
import { Header } from './header.js'
import { errorLine, mark } from './parts/inline.js'
import { clock } from './parts/time.js'
import { ActionDialog } from './repair/action-dialog.js'
import { ActionContext, type Intent } from './repair/actions.js'
import { Editor } from './repair/editor.js'
import { isLocal, logOut, redraw, settings, site } from './settings.js'
import { AllSites } from './sites/all-sites.js'
import { redeemKey } from './sites/api.js'
import { Config } from './views/config.js'
import { Hosts } from './views/hosts.js'
import { Login } from './views/login.js'
import { Now } from './views/now.js'
import { Process } from './views/process.js'
import { Processes } from './views/processes.js'
import { Profile } from './views/profile.js'
import { Profiles } from './views/profiles.js'
import { Roles } from './views/roles.js'
import { Rollouts } from './views/rollouts.js'
import { Timeline } from './views/timeline.js'
import { type Phrase, sentence, t } from './words.js'

interface Page {
  readonly tab: Phrase
  readonly route: keyof LiveViews
  readonly View: ComponentType<ViewProps<keyof LiveViews>>
}

const page = <Route extends keyof LiveViews>(
  tab: Phrase,
  route: Route,
  View: ComponentType<ViewProps<Route>>,
): Page => ({ tab, route, View: View as Page['View'] })

const home = page('Now', 'problems', Now)
const pages = new Map([
  ['processes', page('Processes', 'processes', Processes)],
  ['process', page('Processes', 'process', Process)],
  ['config', page('Configs', 'config', Config)],
  ['edit', page('Configs', 'config', Editor)],
  ['roles', page('Roles', 'roles', Roles)],
  ['hosts', page('Hosts', 'hosts', Hosts)],
  ['rollouts', page('Rollouts', 'rollouts', Rollouts)],
  ['timeline', page('Timeline', 'summary', Timeline)],
  ['profiles', page('Profiles', 'summary', Profiles)],
  ['profile', page('Profiles', 'summary', Profile)],
  ['login', page('Log in', 'summary', () => <Login />)],
])

const footer = ({ data, readMs = 0 }: Live): ComponentChildren =>
  data && (
    <footer>
      <span>{sentence('Keeper {0} {1}, as of {2}', data.summary.keeper, data.summary.version, clock(readMs))}</span>
      <span>{t('cluster {0}', data.summary.cluster)}</span>
      <span class="grow" />
      {data.summary.principal}
      {isLocal ? null : settings.token ? (
        <button type="button" class="link" onClick={logOut}>
          {t('Log out')}
        </button>
      ) : (
        data.summary.hasAccessFile && <a href={hrefOf('login')}>{t('Log in')}</a>
      )}
    </footer>
  )

function App(): VNode {
  const address = currentAddress()
  const { tab, route, View } = pages.get(address.view) ?? home
  const given: Record<string, string> = { ...address.query, name: address.name }
  const id = hrefOf(address.view, address.name)
  const live = useLive(id, route, given)
  const { data, error, readMs } = live
  // The action whose dialog is open, if any.
  const [intent, setIntent] = useState<Intent>()
  const ask = (chosen: Intent): void => setIntent({ ...chosen, seenRevision: live.revision })
  // The keeper does not answer (status 0), is overloaded or fails. The page then keeps showing its last data.
  const isCutOff = error !== undefined && (error.status === 0 || error.status >= 429)
  const badge = isCutOff ? '?' : data?.summary.problems
  useEffect(() => {
    document.title = visible(`${badge ? `(${badge}) ` : ''}${address.name || t(tab)} · ${site && `${site} · `}Keeper`)
  })
  useLayoutEffect(() => {
    // A filter leads to the first page while the user types into it.
    if (!document.querySelector('main input:focus')) document.querySelector('main')?.focus()
    scrollTo(0, 0)
    setIntent(undefined)
  }, [id, given.page, given.until])
  const content = (): ComponentChildren => {
    if (error && needsLogin(error)) return <Login error={error} />
    // After a navigation, `data` belongs to the previous page until the first response arrives.
    if (data && live.page === id && (!error || isCutOff)) return <View key={id} {...address} data={data} />
    return errorLine(error) ?? <p class="dim">{t('Loading…')}</p>
  }
  return (
    <ActionContext.Provider
      value={{ isLoggedIn: Boolean(data?.summary.principal), lastChange: data?.summary.lastChange ?? 0, ask }}
    >
      <header id="top">
        <Header tab={tab} summary={data?.summary} />
        {isCutOff && readMs && (
          <p class="cut wrong b" role="alert">
            {mark('wrong')}
            {sentence(
              isLocal
                ? 'This page has no news from the keepers since {0}. All below is as it was then.'
                : 'This page has no news from its keeper since {0}. All below is as it was then. Open the page of another keeper.',
              clock(readMs),
            )}{' '}
            {error.status > 0 && error.message}
          </p>
        )}
        {!isCutOff && data && data.summary.oldSinceMs > 0 && (
          <p class="cut wrong" role="note">
            {sentence(
              'This keeper has had no quorum since {0}. What it shows may be old.',
              clock(data.summary.oldSinceMs),
            )}
          </p>
        )}
      </header>
      <main tabIndex={-1} class={isCutOff ? 'cut-off' : ''}>
        {content()}
      </main>
      {footer(live)}
      {intent && <ActionDialog key={JSON.stringify(intent)} intent={intent} onClose={() => setIntent(undefined)} />}
    </ActionContext.Provider>
  )
}

const withVisibleText = (child: unknown): unknown =>
  typeof child === 'string' ? visible(child) : Array.isArray(child) ? child.map(withVisibleText) : child

// This hook sees every element, so that control characters are made visible in all views.
options.vnode = (vnode) => {
  // Preact gives text nodes the type null.
  if (vnode.type === null) return
  const props = vnode.props as Record<string, unknown>
  for (const name of ['children', 'title']) if (name in props) props[name] = withVisibleText(props[name])
}

// A truncated table cell shows its full text as a tooltip.
addEventListener('pointerover', ({ target }) => {
  const cell = (target as Element).closest('td')
  if (cell) cell.title = cell.scrollWidth > cell.clientWidth ? cell.textContent : ''
})

function draw(): void {
  document.documentElement.lang = settings.lang === 'zh' ? 'zh-CN' : 'en'
  render(site === ALL_SITES ? <AllSites /> : <App />, document.querySelector('#app') as Element)
}

for (const event of ['redraw', 'hashchange', 'resize', 'visibilitychange']) addEventListener(event, draw)
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redraw)
// Redraw periodically to update relative times such as "4 min ago".
setInterval(() => document.hidden || redraw(), 5_000)
addEventListener('hashchange', redeemKey)
void redeemKey().then(redraw)
