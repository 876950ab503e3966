/** Shows a halt, which is something that is paused, stopped, held, parked or drained, as one line. */

import type { ComponentChildren, VNode } from 'preact'
import type { Halt } from '../../features/console/types.js'
import { hrefOf } from '../address.js'
import { Action, type Intent } from '../repair/actions.js'
import { person, sentence, t } from '../words.js'
import { configLink, mark, mono, monoLink } from './inline.js'
import { ago } from './time.js'

/** For each kind of halt: its description, and the action that ends it. */
const haltKinds: Readonly<Record<Halt['kind'], (name: string) => [ComponentChildren, Intent['name']?]>> = {
  paused: () => [t('Slots, events and schedules are paused.'), 'control-resume'],
  stopped: (name) => [sentence('{0} is stopped.', mono(name)), 'start'],
  held: (name) => [sentence('{0} is held: its source cannot change it.', configLink(name)), 'release'],
  parked: (name) => [sentence('Change set {0} waits.', monoLink(hrefOf('rollouts'), name))],
  drained: (name) => [sentence('Host {0} takes no processes.', mono(name)), 'host-resume'],
}

export function haltLine({ kind, name, author, reason, wallMs }: Halt): VNode {
  const [text, action] = haltKinds[kind](name)
  return (
    <div class="standstill" key={`${kind} ${name}`}>
      <p>
        {mark('change')}
        {text}{' '}
        <span class="dim">
          {person(author)}
          {reason && `: ${reason}`} ·
        </span>{' '}
        {wallMs > 0 && ago(wallMs)}
      </p>
      {action && <Action name={action} target={kind === 'paused' ? '' : name} />}
    </div>
  )
}
