/** The console's config editor. The keeper plans (dry-runs) each draft, and publishing needs that plan. */

import type { VNode } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import type { ActionResult, LiveFile, Plan } from '../../features/console/types.js'
import { hrefWith, type ViewProps } from '../address.js'
import { act, isRetryable, type Loaded, retryMs, settle, useDetail, usePolling } from '../api.js'
import { keeperCommand } from '../parts/commands.js'
import { haltLine } from '../parts/halt.js'
import { configLink, errorLine, heading, mark, mono, revisionLink } from '../parts/inline.js'
import { namespace } from '../settings.js'
import { person, quoted, sentence, t } from '../words.js'
import { useLogin, useRefusal } from './actions.js'
import { type Draft, draftOf, editorText, fileText, isEdited, merged, patchOf } from './draft.js'
import { ActionForm, outcomeOf } from './outcome.js'
import { planView, pullInstructions } from './plan.js'
import { TextField } from './text-field.js'

type Props = ViewProps<'config'>

/** The debounce before a plan is requested. */
const typingMs = 400

/** Stores the user's draft in the tab's session storage, so that it survives a reload and a new login. */
function useDraft(key: string): [Draft | undefined, (draft?: Draft) => void] {
  const [draft, setDraft] = useState((): Draft | undefined => {
    try {
      return JSON.parse(sessionStorage.getItem(key) ?? '')
    } catch {
      return undefined
    }
  })
  const saveDraft = (next?: Draft): void => {
    const edited = next && isEdited(next) ? next : undefined
    setDraft(edited)
    try {
      sessionStorage.removeItem(key)
      if (edited) sessionStorage.setItem(key, JSON.stringify(edited))
    } catch {
      // Without storage the draft lasts as long as the view.
    }
  }
  return [draft, saveDraft]
}

const requestOf = (target: string, draft: Draft): { target: string; revision: number; path: string; text: string } => ({
  target,
  revision: draft.base.revision,
  path: draft.base.path,
  text: fileText(draft),
})

/** Requests the draft's plan, and again after each change set, because the text may refer to other configs. */
function usePlan(name: string, draft: Draft | undefined, lastChange: number): Loaded<Plan | undefined> {
  const [planned, setPlanned] = useState<Loaded<Plan | undefined> & { of?: Draft }>({})
  usePolling([draft, lastChange], typingMs, async (isWanted) => {
    if (!draft) return undefined
    const loaded = await settle(act('plan', { ...requestOf(name, draft), reason: '' }).then(({ plan }) => plan))
    if (isWanted()) setPlanned({ ...loaded, of: draft })
    return loaded.error && isRetryable(loaded.error) ? retryMs : undefined
  })
  // A plan for an older draft is hidden, so that unchecked text cannot be published.
  return planned.of === draft ? planned : {}
}

/** True if the plan has the changed lines of the config's file already: for a whole text, or for comments. */
const showsLines = ({ deltas }: Plan, config: string): boolean =>
  deltas.some(
    ({ name, diff }) =>
      name === config &&
      diff?.parts.some(({ kind, pointer }) => kind === 'comments' || (kind === 'text' && pointer === '')),
  )

function TextDiff({ before, after }: { readonly before: string; readonly after: string }): VNode {
  const patch = useMemo(() => patchOf(before, after, 1), [before, after])
  if (!patch) return <p class="dim">{t('Too many lines differ to show them.')}</p>
  return (
    <>
      {patch.hunks.map(({ lines }) => (
        <div class="lines">
          {lines.map((line) => (
            <div class={{ '-': 'was', '+': 'b' }[line.charAt(0)] ?? 'dim'}>{line.replaceAll('\t', '    ')}</div>
          ))}
        </div>
      ))}
    </>
  )
}

interface ConflictProps {
  readonly name: string
  readonly draft: Draft
  readonly live: LiveFile
  readonly saveDraft: (draft?: Draft) => void
}

function Conflict({ name, draft, live, saveDraft }: ConflictProps): VNode {
  const entry = useDetail('history', { name }, live.revision).data?.entries.find(
    ({ revision }) => revision === live.revision,
  )
  const mergedText = useMemo(() => merged(draft, live), [draft, live])
  return (
    <div role="alert">
      <p class="wrong b">
        {mark('wrong')}
        {sentence('{0} published {1} while you edited.', person(entry?.author ?? '…'), revisionLink(live.revision))}{' '}
        {entry?.reason && quoted(entry.reason)}
      </p>
      <TextDiff before={editorText(draft.base)} after={editorText(live)} />
      {editorText(live) === draft.text ? (
        <p>{t('It has the same text as your draft, so nothing is left to publish.')}</p>
      ) : (
        [
          mergedText === undefined && (
            <p>{t('You changed the same lines. If you keep your text, the plan shows what it overwrites.')}</p>
          ),
          <button type="button" class="act" onClick={() => saveDraft({ base: live, text: mergedText ?? draft.text })}>
            {t(mergedText === undefined ? 'Keep my text' : 'Merge both changes')}
          </button>,
        ]
      )}
    </div>
  )
}

function FileEditor({ name, live, data: { summary, hold } }: Props & { readonly live: LiveFile }): VNode {
  const [edited, saveDraft] = useDraft(JSON.stringify(['draft', summary.principal, namespace, name, live.path]))
  const [result, setResult] = useState<ActionResult>()
  // `edited` is undefined while the text equals the file that it was made from.
  const draft = edited ?? draftOf(live)
  const isBaseOutdated = live.revision !== draft.base.revision
  const { data: plan, error } = usePlan(name, isBaseOutdated ? undefined : edited, summary.lastChange)
  const onDone = (done: ActionResult): void => {
    setResult(done)
    saveDraft()
  }
  if (result)
    return (
      <div class="outcome">
        {outcomeOf(result)}
        {hold && [haltLine(hold), pullInstructions(name)]}
        <button type="button" class="act" onClick={() => setResult(undefined)}>
          {t('Edit again')}
        </button>
      </div>
    )
  // Publishing needs a plan without a refusal (''), which changes at least one config.
  return (
    <div class="two">
      <section>
        {heading(mono(live.path), `r${draft.base.revision}`)}
        <TextField
          label={t('Text of {0}', live.path)}
          text={draft.text}
          diagnostics={plan?.diagnostics.filter(({ file, line }) => file === live.path && line > 0) ?? []}
          onInput={(text) => saveDraft({ ...draft, text })}
        />
        <button type="button" class="act" disabled={!edited} onClick={() => saveDraft()}>
          {t('Discard my changes')}
        </button>
      </section>
      <section>
        <h2>{t('Plan')}</h2>
        <ActionForm
          name="edit"
          request={requestOf(name, draft)}
          title={t('Publish')}
          isReady={plan?.refusal === '' && plan.total > 0}
          onDone={onDone}
        >
          <div aria-live="polite">
            {isBaseOutdated ? (
              <Conflict name={name} draft={draft} live={live} saveDraft={saveDraft} />
            ) : plan ? (
              [
                planView(plan),
                !plan.refusal && !showsLines(plan, name) && (
                  <TextDiff before={editorText(draft.base)} after={draft.text} />
                ),
              ]
            ) : (
              (errorLine(error) ?? <p class="dim">{t(edited ? 'Checking…' : 'Change the text to see the plan.')}</p>)
            )}
          </div>
          <p class="when-cut-off">{t('This tab keeps your text. You can paste it into the page of another keeper.')}</p>
          <p>
            {t(
              name.startsWith('_keeper/roles/')
                ? 'A changed program restarts every process of the role, one batch after the other, without the steps of a rollout.'
                : 'It goes to all processes at once, without the steps of a rollout.',
            )}{' '}
            {t('It stays even if processes fail.')}{' '}
            {sentence(
              'An edit holds {0}: its source cannot change it until the files agree, or you release it.',
              mono(name),
            )}
          </p>
        </ActionForm>
        {pullInstructions(name)}
      </section>
    </div>
  )
}

export function Editor(props: Props): VNode {
  const { name, query, data } = props
  const { data: live, error } = useDetail('file', { name, path: query.path }, data.summary.lastChange)
  const isLoggedIn = useLogin()
  const refusal = useRefusal('edit', name) || (isLoggedIn ? '' : t('The page edits only after a login.'))
  return (
    <>
      <h1>{sentence('Edit {0}', configLink(name))}</h1>
      {refusal && [<p class="lead">{refusal}</p>, keeperCommand('edit', name, '--reason', 'REASON')]}
      {errorLine(error)}
      {live && live.paths.length > 1 && (
        <p class="bar">
          {live.paths.map((path) => (
            <a class="m" href={hrefWith({ path })} aria-current={path === live.path || undefined}>
              {path}
            </a>
          ))}
        </p>
      )}
      {live && !refusal && <FileEditor key={live.path} {...props} live={live} />}
    </>
  )
}
