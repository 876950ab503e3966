/** The buttons that change something. A user without a login gets the equivalent commands. */

import { type ComponentChildren, createContext, type VNode } from 'preact'
import { useContext, useEffect, useState } from 'preact/hooks'
import type { ActionName, Details } from '../../features/console/types.js'
import { hrefOf } from '../address.js'
import { getDetail } from '../api.js'
import { keeperCommand } from '../parts/commands.js'
import { settings } from '../settings.js'
import { type Phrase, t } from '../words.js'

export const actions = {
  undo: {
    command: ['undo'],
    label: 'Undo {0}',
    effect:
      'The values from before this change set become live again. Its configs are held until their files agree, or you release them.',
  },
  rollback: {
    command: ['rollback'],
    label: 'Roll {0} back to {1}',
    effect: 'The values of that revision become live again. The name is held until its files agree, or you release it.',
  },
  scale: {
    command: ['scale'],
    label: 'Scale {0}',
    effect: 'This edits the count in the role file. That file is held until its source agrees, or you release it.',
  },
  release: {
    command: ['release'],
    label: 'Release {0}',
    effect: 'Its source may change it again. If the files lack the repair, their next apply overwrites it.',
  },
  approve: { command: ['approve'], label: 'Approve {0}', effect: 'The change set goes to all its processes.' },
  reject: { command: ['reject'], label: 'Reject {0}', effect: 'The change set is not published.' },
  pause: {
    command: ['rollout', 'pause'],
    label: 'Pause the rollout of {0}',
    effect: 'No further step begins until you resume it.',
  },
  resume: {
    command: ['rollout', 'resume'],
    label: 'Resume the rollout of {0}',
    effect: 'The rollout goes on with its steps.',
  },
  'control-pause': {
    command: ['control', 'pause'],
    label: 'Pause control',
    effect:
      'Until you resume it, Keeper assigns no slot, places and restarts no process, and holds back rollouts, drains, events and schedules.',
  },
  'control-resume': {
    command: ['control', 'resume'],
    label: 'Resume control',
    effect: 'Slots, events and schedules go on, and the brake is released.',
  },
  restart: {
    command: ['restart'],
    label: 'Restart {0}',
    effect:
      'The process drains and stops. Its agent starts it again with the live configs, also with one that it has failed on.',
  },
  stop: {
    command: ['stop'],
    label: 'Drain and stop {0}',
    effect: 'The process drains, then stands by until you start it.',
  },
  start: { command: ['start'], label: 'Start {0}', effect: 'The stopped processes start again.' },
  drain: {
    command: ['host', 'drain'],
    label: 'Drain host {0}',
    effect: 'The processes of this host move to other hosts. One that no other host can take stays.',
  },
  'host-resume': { command: ['host', 'resume'], label: 'Resume host {0}', effect: 'The host takes processes again.' },
  'profiling-off': {
    command: ['profile', 'off'],
    label: 'Switch profiling off',
    effect: 'No process is profiled until you switch profiling on.',
  },
  'profiling-on': {
    command: ['profile', 'on'],
    label: 'Switch profiling on',
    effect: 'Processes may be profiled again.',
  },
} as const satisfies Partial<Record<ActionName, { command: readonly string[]; label: Phrase; effect: Phrase }>>

/** An action that the user has chosen, and has yet to confirm in its dialog. */
export interface Intent {
  readonly name: keyof typeof actions
  readonly target: string
  /** The revision that a rollback goes back to. */
  readonly revision?: number
  /** The count that a role has before it is scaled. */
  readonly count?: number
  /** The revision of the view in which the user chose it. */
  readonly seenRevision?: number | undefined
}

export const titleOf = ({ name, target, revision }: Intent): string => t(actions[name].label, target, `r${revision}`)

/**
 * `ask` opens an action's dialog. The dialog belongs to the page, not to its button, so that new data neither closes
 * the dialog nor changes its target.
 */
export const ActionContext = createContext({ isLoggedIn: false, lastChange: 0, ask: (_intent: Intent): void => {} })

export const useLogin = (): boolean => useContext(ActionContext).isLoggedIn

/** The permission checks in flight, so that buttons with the same action and target share one request. */
const inFlight = new Map<string, Promise<Details['permission']>>()

/** Why the user may not do the action: empty if it is allowed, undefined until the keeper has answered. */
export const useRefusal = (action: ActionName, target: string): string | undefined =>
  refusalOf(usePermission(action, target))

function usePermission(action: ActionName, target: string): Details['permission'] | undefined {
  const { lastChange } = useContext(ActionContext)
  const key = JSON.stringify([action, target, settings.token])
  const [answers, setAnswers] = useState<Readonly<Record<string, Details['permission']>>>({})
  useEffect(() => {
    // If the check fails, enable the button anyway, because the keeper checks the permission again for the action.
    const request = inFlight.get(key) ?? getDetail('permission', { action, target }).catch(() => ({}))
    inFlight.set(key, request)
    void request.then((answer) => {
      inFlight.delete(key)
      setAnswers((old) => ({ ...old, [key]: answer }))
    })
  }, [key, lastChange])
  return answers[key]
}

/** Returns undefined while there is no answer, '' if the action is allowed, and otherwise the reason for refusal. */
function refusalOf(permission: Details['permission'] | undefined): string | undefined {
  const lacks = permission?.lacks
  if (!lacks) return permission && ''
  // An empty name stands for all names.
  return lacks.name
    ? t('You lack the permission {0} on {1}.', lacks.permission, lacks.name)
    : t('You lack the permission {0} on all names.', lacks.permission)
}

interface GuardedProps {
  readonly action: ActionName
  readonly target: string
  /** The accessible name of a button with a short text, as in a table. With it, a refusal is shown in short form. */
  readonly label?: string | undefined
  readonly isBusy?: boolean | undefined
  readonly onClick: () => void
  readonly children: ComponentChildren
}

/** A button that is disabled, with the reason, when the user lacks the permission. */
export function GuardedButton({ action, target, label, isBusy, onClick, children }: GuardedProps): VNode {
  const permission = usePermission(action, target)
  const refusal = refusalOf(permission)
  return (
    <span class="guarded">
      <button
        type="button"
        class="act"
        aria-label={label}
        title={refusal}
        disabled={isBusy || refusal !== ''}
        onClick={onClick}
      >
        {children}
      </button>
      {refusal && (
        <small class="dim">{label ? t('no permission: {0}', permission?.lacks?.permission ?? '') : refusal}</small>
      )}
    </span>
  )
}

/** A button that opens an action's dialog. `short` replaces its text in a row that already names the target. */
export function ActionButton({ short, ...intent }: Intent & { readonly short?: Phrase }): VNode {
  const { ask } = useContext(ActionContext)
  return (
    <GuardedButton
      action={intent.name}
      target={intent.target}
      label={short && titleOf(intent)}
      onClick={() => ask(intent)}
    >
      {short ? t(short) : titleOf(intent)}…
    </GuardedButton>
  )
}

/** Shows a button for the action if the user is logged in, and otherwise the equivalent command. */
export function Action({ name, target, reason }: Intent & { readonly reason?: string }): VNode {
  if (useLogin()) return <ActionButton name={name} target={target} />
  return keeperCommand(...actions[name].command, ...(target ? [target] : []), ...(reason ? ['--reason', reason] : []))
}

export function EditButton({ name }: { readonly name: string }): VNode | null {
  if (!useLogin()) return null
  return (
    <GuardedButton action="edit" target={name} onClick={() => location.assign(hrefOf('edit', name))}>
      {t('Edit {0}', name)}
    </GuardedButton>
  )
}
