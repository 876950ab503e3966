import type { VNode } from 'preact'
import { useState } from 'preact/hooks'
import type { ActionResult } from '../../features/console/types.js'
import { act, useDetail, useRequest } from '../api.js'
import { Dialog } from '../parts/dialog.js'
import { errorLine, instanceOf } from '../parts/inline.js'
import { site } from '../settings.js'
import { useSpread } from '../sites/api.js'
import { alsoHaving, ElsewhereChoice, UndoElsewhere, unknownSites } from '../sites/elsewhere.js'
import { t } from '../words.js'
import { actions, type Intent, titleOf, useRefusal } from './actions.js'
import { ActionForm, Following, outcomeOf } from './outcome.js'
import { planView, pullInstructions } from './plan.js'

const previewed: readonly Intent['name'][] = ['undo', 'approve', 'rollback', 'scale']
const processActions: readonly Intent['name'][] = ['restart', 'stop', 'start']

function Preview({ name, ...query }: Omit<Intent, 'hung'>): VNode {
  const { data, error } = useDetail('preview', { action: name, ...query })
  const { target, revision } = query
  const rest = (config: string): string[] =>
    name === 'approve' ? ['pending', target] : ['diff', config, '~0', name === 'rollback' ? String(revision) : '~1']
  return data ? planView(data, rest) : <div class="dim">{errorLine(error) ?? t('Loading…')}</div>
}

/** Previews an action, asks for the reason, and shows the result. */
export function ActionDialog({ intent, onClose }: { readonly intent: Intent; readonly onClose: () => void }): VNode {
  const [typed, setTyped] = useState(String(intent.count ?? 0))
  const [result, setResult] = useState<ActionResult & { readonly reason: string }>()
  const { name, hung = [], ...request } = { ...intent, count: Number(typed) }
  const isReady = /^\d{1,9}$/.test(typed)
  const [restarts, setRestarts] = useState(true)
  const [restarting, follow] = useRequest<unknown>()
  // Hung processes need a restart to apply an undo. `useRefusal` returns '' if the user may restart them.
  const refusal = useRefusal('restart', hung[0] ?? '')
  const mayRestart = refusal === '' && hung.length > 0
  const asksOthers = name === 'undo' && site !== ''
  const spread = useSpread(asksOthers ? request.target : undefined)
  const [isEverywhere, setEverywhere] = useState(true)
  const others = isEverywhere ? alsoHaving(spread.data) : []
  const isChecked =
    (refusal !== undefined || hung.length === 0) && (!asksOthers || (spread.data ?? spread.error) !== undefined)
  const onDone = (done: ActionResult, reason: string): void => {
    setResult({ ...done, reason })
    if (done.changed && mayRestart && restarts)
      follow(Promise.all(hung.map((target) => act('restart', { target, reason }))))
  }
  // The processes whose state is shown afterwards: the action's target, or the hung ones that were restarted.
  const followed = processActions.includes(name) ? [request.target] : restarting.data ? hung : []
  const title = site ? t('{0} at {1}', titleOf(intent), site) : titleOf(intent)
  const submit = others.length > 0 ? t('Undo it at {0} sites', others.length + 1) : title
  return (
    <Dialog title={title} onClose={onClose}>
      {result ? (
        [
          outcomeOf(result),
          errorLine(restarting.error),
          followed.map((path) => <Following path={path} />),
          others.map((at) => <UndoElsewhere key={at.site} at={at} reason={result.reason} />),
          unknownSites(spread.data),
        ]
      ) : (
        <ActionForm name={name} request={request} title={submit} isReady={isReady && isChecked} onDone={onDone}>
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
          {!isReady && <p class="wrong">{t('Give a whole number of at least 0.')}</p>}
          {previewed.includes(name) && isReady && <Preview key={typed} name={name} {...request} />}
          {asksOthers && <ElsewhereChoice spread={spread} isChosen={isEverywhere} choose={setEverywhere} />}
          {mayRestart && (
            <label class="choice">
              <input type="checkbox" checked={restarts} onChange={() => setRestarts(!restarts)} />
              {t('Then restart {0}: a hung process takes no change.', hung.map(instanceOf).join(t(', ')))}
            </label>
          )}
        </ActionForm>
      )}
    </Dialog>
  )
}
