import type { VNode } from 'preact'
import { useState } from 'preact/hooks'
import type { ActionResult, Plan } from '../../features/console/types.js'
import { act, getDetail, isRetryable, type Loaded, retryMs, settle, usePolling, useRequest } from '../api.js'
import { Dialog } from '../parts/dialog.js'
import { errorLine, instanceOf } from '../parts/inline.js'
import { site } from '../settings.js'
import { useSpread } from '../sites/api.js'
import { alsoHaving, ElsewhereChoice, UndoElsewhere, unknownSites } from '../sites/elsewhere.js'
import { t } from '../words.js'
import { actions, type Intent, titleOf, useRefusal } from './actions.js'
import { ActionForm, Draining, Following, outcomeOf } from './outcome.js'
import { planView, pullInstructions } from './plan.js'

const previewed: readonly Intent['name'][] = ['undo', 'approve', 'rollback', 'scale']
const processActions: readonly Intent['name'][] = ['restart', 'stop', 'start']

/** The arguments of the command that shows the whole diff of a config. */
const restOf =
  ({ name, target, revision }: Intent) =>
  (config: string): string[] =>
    name === 'approve' && !rolloutRevisionOf(target)
      ? ['pending', target]
      : ['diff', config, '~0', name === 'rollback' ? String(revision) : '~1']

/** An approval names a rollout by its revision, and a parked change set by its id. Gives 0 for the latter. */
const rolloutRevisionOf = (target: string): number => Number(/^r(\d+)$/.exec(target)?.[1] ?? 0)

/** Loads the preview of an action, and again when `version` changes. An older preview is never returned. */
function usePreview({ name, target, revision, count }: Intent, version: number): Loaded<Plan> {
  const key = [name, count, version].join()
  const [loaded, setLoaded] = useState<Loaded<Plan> & { key?: string }>({})
  usePolling([key], 0, async (isWanted) => {
    if (!previewed.includes(name) || Number.isNaN(count)) return undefined
    const next = await settle(getDetail('preview', { action: name, target, revision, count }))
    if (isWanted()) setLoaded({ ...next, key })
    return next.error && isRetryable(next.error) ? retryMs : undefined
  })
  return loaded.key === key ? loaded : {}
}

/** Previews an action, asks for the reason, and shows the result. */
export function ActionDialog({ intent, onClose }: { readonly intent: Intent; readonly onClose: () => void }): VNode {
  const [typed, setTyped] = useState(String(intent.count ?? 0))
  const [result, setResult] = useState<ActionResult & { readonly reason: string }>()
  const [refusals, setRefusals] = useState(0)
  const count = /^\d{1,9}$/.test(typed) ? Number(typed) : Number.NaN
  const { data: plan, error } = usePreview({ ...intent, count }, refusals)
  const hasPreview = previewed.includes(intent.name)
  const { name, ...request } = { ...intent, count, seenRevision: (plan?.revision ?? intent.seenRevision) || undefined }
  const { hung = [] } = plan ?? {}
  const [restarts, setRestarts] = useState(true)
  const [restarting, follow] = useRequest<unknown>()
  // Hung processes need a restart to apply an undo. `useRefusal` returns '' if the user may restart them.
  const refusal = useRefusal('restart', hung[0] ?? '')
  const mayRestart = refusal === '' && hung.length > 0
  const asksOthers = name === 'undo' && site !== ''
  const spread = useSpread(asksOthers ? request.target : undefined)
  const [isEverywhere, setEverywhere] = useState(true)
  const others = isEverywhere ? alsoHaving(spread.data) : []
  const isReady =
    (!hasPreview || plan?.refusal === '') &&
    (refusal !== undefined || hung.length === 0) &&
    (!asksOthers || (spread.data ?? spread.error) !== undefined)
  const onDone = (done: ActionResult, reason: string): void => {
    // The approval of a rollout publishes no revision: it sends the rollout's own to all.
    const promoted = name === 'approve' && rolloutRevisionOf(request.target)
    setResult({ ...done, ...(promoted && { changed: true, revision: promoted }), reason })
    if (done.changed && mayRestart && restarts)
      follow(Promise.all(hung.map((target) => act('restart', { target, reason }))))
  }
  // The processes whose state is shown afterwards: the action's target, or the hung ones that were restarted.
  const followed = processActions.includes(name) ? [request.target] : restarting.data ? hung : []
  const title = site ? t('{0} at {1}', titleOf(intent), site) : titleOf(intent)
  const submit = others.length > 0 ? t('Undo it at {0} sites', others.length + 1) : title
  const onMoved = (): void => setRefusals(refusals + 1)
  return (
    <Dialog title={title} onClose={onClose}>
      {result ? (
        [
          outcomeOf(result),
          errorLine(restarting.error),
          followed.map((path) => <Following path={path} />),
          name === 'drain' && <Draining host={request.target} />,
          others.map((at) => <UndoElsewhere key={at.site} at={at} reason={result.reason} />),
          unknownSites(spread.data),
        ]
      ) : (
        <ActionForm name={name} request={request} title={submit} isReady={isReady} onDone={onDone} onMoved={onMoved}>
          <p>{t(actions[name].effect)}</p>
          {name === 'release' && pullInstructions(request.target)}
          {name === 'scale' && (
            <label>
              {t('Count')}
              <input
                type="number"
                min="0"
                required
                value={typed}
                onInput={(event) => setTyped(event.currentTarget.value)}
              />
            </label>
          )}
          {Number.isNaN(count) ? (
            <p class="wrong">{t('Give a whole number of at least 0.')}</p>
          ) : (
            hasPreview &&
            (plan ? planView(plan, restOf(intent)) : <div class="dim">{errorLine(error) ?? t('Loading…')}</div>)
          )}
          {asksOthers && <ElsewhereChoice spread={spread} isChosen={isEverywhere} choose={setEverywhere} />}
          {mayRestart && (
            <label class="choice">
              <input type="checkbox" checked={restarts} onChange={() => setRestarts(!restarts)} />
              {t('Then restart {0}: a hung process takes no change.', hung.map(instanceOf).join(t(', ')))}
            </label>
          )}
          {refusals > 0 && (
            <p class="wrong b">
              {t(
                hasPreview
                  ? 'Nothing was done. Read the new preview.'
                  : 'Nothing was done. Close this, and look again.',
              )}
            </p>
          )}
        </ActionForm>
      )}
    </Dialog>
  )
}
