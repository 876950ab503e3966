/** The part of an undo that concerns the other sites. Each gets the same action as from its own page. */

import type { ComponentChildren, VNode } from 'preact'
import { useEffect, useMemo, useState } from 'preact/hooks'
import type { SiteStage, Spread } from '../../client/sites/overview-types.js'
import type { ActionResult, Arrival } from '../../features/console/types.js'
import { siteHref } from '../address.js'
import { act, getDetail, type Loaded, retryMs, usePolling, useRequest } from '../api.js'
import { Command } from '../parts/commands.js'
import { errorLine, mark, monoLink } from '../parts/inline.js'
import { arrivalLine, newRequestId } from '../repair/outcome.js'
import { site } from '../settings.js'
import { t } from '../words.js'

const othersOf = (spread: Spread | undefined): SiteStage[] => spread?.sites.filter((one) => one.site !== site) ?? []

/** The other sites at which the change can go back. */
export const alsoHaving = (spread: Spread | undefined): SiteStage[] =>
  othersOf(spread).filter(({ canGoBack }) => canGoBack)

const namesOf = (some: readonly SiteStage[]): string => some.map((one) => one.site).join(t(', '))

/** Names the sites that have not answered, with the command for them. */
export function unknownSites(spread: Spread | undefined): ComponentChildren {
  const unknown = othersOf(spread).filter(({ stage }) => stage === 'unknown')
  if (!spread || unknown.length === 0) return null
  return (
    <div>
      <p>
        {mark('unknown')}
        {t('Nothing is known of {0}.', namesOf(unknown))} {t('If the change is there, it stays until you run this:')}
      </p>
      <Command words={['keeper', 'undo', spread.changeSet, '--site', 'all']} />
    </div>
  )
}

interface ChoiceProps {
  readonly spread: Loaded<Spread>
  readonly isChosen: boolean
  readonly choose: (isChosen: boolean) => void
}

export function ElsewhereChoice({ spread: { data, error }, isChosen, choose }: ChoiceProps): VNode {
  if (!data)
    return (
      <p class="dim">
        {error ? t('The other sites cannot be compared: {0}', error.message) : t('Asking the other sites…')}
      </p>
    )
  const having = alsoHaving(data)
  return (
    <>
      {having.length > 0 && (
        <label class="choice">
          <input type="checkbox" checked={isChosen} onChange={() => choose(!isChosen)} />
          {t('Undo it at {0} too.', namesOf(having))}
        </label>
      )}
      {unknownSites(data)}
    </>
  )
}

/** Sends the undo to one other site as soon as it is shown, and follows it. A parked change is rejected. */
export function UndoElsewhere({ at, reason }: { readonly at: SiteStage; readonly reason: string }): VNode {
  const requestId = useMemo(newRequestId, [])
  const [{ data, error }, follow] = useRequest<ActionResult>()
  const send = (): void =>
    follow(act(at.stage === 'parked' ? 'reject' : 'undo', { target: at.changeSet, reason, requestId }, at.site))
  useEffect(send, [])
  return (
    <div class="elsewhere" role="status">
      {monoLink(siteHref(at.site), at.site)}
      <div>
        {errorLine(error)}
        {error && (
          <button type="button" onClick={send}>
            {t('Send it again')}
          </button>
        )}
        {!error && (data ? resultOf(data, at.site) : t('Sending…'))}
      </div>
    </div>
  )
}

function resultOf({ parked, changed, revision }: ActionResult, site: string): ComponentChildren {
  if (parked)
    return (
      <a href={siteHref(site, 'rollouts')}>{t('Nothing has changed yet: it waits for approval as {0}.', parked)}</a>
    )
  if (changed === false) return t('Nothing had to change.')
  return revision
    ? [t('Accepted as {0}.', `r${revision}`), ' ', <Arrived site={site} revision={revision} />]
    : t('The parked change set is rejected.')
}

function Arrived({ site, revision }: { readonly site: string; readonly revision: number }): VNode {
  const [arrival, setArrival] = useState<Arrival>()
  usePolling([], 0, async () => {
    const found = await getDetail('arrival', { revision }, site).catch(() => undefined)
    setArrival(found)
    return found?.done ? undefined : retryMs
  })
  if (!arrival) return <span class="dim">{t('Loading…')}</span>
  return <span class={arrival.failed > 0 ? 'wrong' : ''}>{arrivalLine(arrival)}</span>
}
