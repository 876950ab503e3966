import type { VNode } from 'preact'
import { useState } from 'preact/hooks'
import type { ActionResult } from '../../features/console/types.js'
import { useDetail } from '../api.js'
import { Dialog } from '../parts/dialog.js'
import { errorLine } from '../parts/inline.js'
import { t } from '../words.js'
import { actions, type Intent, titleOf } from './actions.js'
import { ActionForm, outcomeOf } from './outcome.js'
import { planView, wayBack } from './plan.js'

const previewed: readonly Intent['name'][] = ['undo', 'approve', 'rollback', 'scale']

function Preview({ name, ...query }: Intent): VNode {
  const { data, error } = useDetail('preview', { action: name, ...query })
  return data ? planView(data) : <div class="dim">{errorLine(error) ?? t('Loading…')}</div>
}

/** Shows what an action would do, asks for the reason, and says what came of it. */
export function ActionDialog({ intent, onClose }: { readonly intent: Intent; readonly onClose: () => void }): VNode {
  const [typed, setTyped] = useState(String(intent.count ?? 0))
  const [result, setResult] = useState<ActionResult>()
  const { name, ...request } = { ...intent, count: Number(typed) }
  const isReady = /^\d{1,9}$/.test(typed)
  const title = titleOf(intent)
  return (
    <Dialog title={title} onClose={onClose}>
      {result ? (
        outcomeOf(result)
      ) : (
        <ActionForm name={name} request={request} title={title} isReady={isReady} onDone={setResult}>
          <p>{t(actions[name].effect)}</p>
          {name === 'release' && wayBack(request.target)}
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
          {previewed.includes(name) && isReady && <Preview key={typed} name={name} {...request} />}
        </ActionForm>
      )}
    </Dialog>
  )
}
