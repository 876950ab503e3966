/** Inline links and marks for sentences and table cells. */

import type { ComponentChildren, VNode } from 'preact'
import { useState } from 'preact/hooks'
import type {
  Change,
  HealthClass,
  HostRow,
  ListName,
  Paged,
  ProcessRow,
  Summary,
} from '../../features/console/types.js'
import { drainState } from '../../model/drain.js'
import { hrefOf, hrefWith, setQuery } from '../address.js'
import type { ApiError } from '../api.js'
import { type Phrase, person, stateWord, t } from '../words.js'

export const mono = (text: string): VNode => <span class="m">{text}</span>

/** Returns the instance in a process path: `room-7` for `push/room/room-7`. */
export const instanceOf = (path: string): string => path.split('/').at(-1) ?? path

export const monoLink = (href: string, text: ComponentChildren): VNode => (
  <a class="m" href={href}>
    {text}
  </a>
)

export const processLink = (path: string): VNode => monoLink(hrefOf('process', path), instanceOf(path))
export const configLink = (name: string): VNode => monoLink(hrefOf('config', name), name)
export const revisionLink = (revision: number): VNode => monoLink(hrefOf('timeline', `r${revision}`), `r${revision}`)
export const roleLink = (role: string, text: ComponentChildren = role): VNode =>
  monoLink(hrefOf('processes', '', { role }), text)

/** The title of a section, with a remark in small print. */
export const heading = (title: ComponentChildren, remark: ComponentChildren): VNode => (
  <h2>
    {title}
    <small>{remark}</small>
  </h2>
)

/** The title of a section that shows only the start of a list. `href` leads to the whole list. */
export const excerptHeading = (title: string, href: string): VNode =>
  heading(title, <a href={href}>{t('all of it')}</a>)

/** Says how many items a list leaves out, if any. */
export const notShown = (count: number): ComponentChildren =>
  count > 0 && <p class="dim">{t('{0} more are not shown.', count)}</p>

/** Shows the first three names, and how many more of `total` there are. */
export function shortList(
  names: readonly string[],
  show: (name: string) => VNode,
  total: number = names.length,
): ComponentChildren {
  const shown = names.slice(0, 3)
  return [
    shown.map((name, at) => [at > 0 && t(', '), show(name)]),
    total > shown.length && t(' and {0} more', total - shown.length),
  ]
}

/** The status icon. Each health value has its own shape as well as a colour. The icon for `fine` is blank. */
export const mark = (health: HealthClass): VNode => <span class={`k ${health}`} aria-hidden="true" />

export const processState = ({ health, condition }: ProcessRow): VNode => (
  <>
    {mark(health)}
    <span class={health}>{stateWord(condition)}</span>
  </>
)

export function hostState(host: HostRow): VNode {
  const { state, drainedBy, stuck = 0 } = host
  const health = state !== 'up' || stuck > 0 ? 'wrong' : drainedBy ? 'change' : 'fine'
  return (
    <span class={health}>
      {mark(health)}
      {stateWord(state === 'up' && drainedBy ? drainState(host) : state)}
      {stuck > 0 && t(', {0} process cannot leave|, {0} processes cannot leave', stuck)}
    </span>
  )
}

/** The author of a change, and the reason if there is one. */
export const byline = ({ author, reason }: Pick<Change, 'author' | 'reason'>): VNode => (
  <span class="dim">{person(author) + (reason && `: ${reason}`)}</span>
)

/** Shows a stacked bar. Each part has a CSS class and a count. */
export const shareBar = (parts: readonly (readonly [kind: string, count: number])[]): VNode => (
  <div class="share" aria-hidden="true">
    {parts.map(([kind, count]) => count > 0 && <i class={kind} style={{ flexGrow: count }} />)}
  </div>
)

export const errorLine = (error: ApiError | undefined): ComponentChildren =>
  error && (
    <p class="wrong" role="alert">
      {error.status === 0 ? t('The keeper does not answer.') : error.message}
    </p>
  )

/** The text filter of a view, kept in the address as `q`. */
export const searchField = (hint: Phrase, value = ''): VNode => (
  <input
    type="search"
    aria-label={t('Filter')}
    placeholder={t(hint)}
    value={value}
    onInput={(event) => setQuery({ q: event.currentTarget.value })}
  />
)

interface FieldProps {
  readonly name: string
  readonly label: string
  readonly hint: string
  readonly value: string | undefined
  /** Converts the typed text to its form in the address. */
  readonly toAddress?: (text: string) => string
}

/** A parameter of the address that changes when the user has finished typing. */
export function QueryField({ name, label, hint, value = '', toAddress = (text) => text }: FieldProps): VNode {
  const [typed, setTyped] = useState<string>()
  const onChange = (): void => {
    setQuery({ [name]: toAddress((typed ?? value).trim()) })
    setTyped(undefined)
  }
  return (
    <label>
      {label}{' '}
      <input
        size={Math.max(hint.length, value.length)}
        placeholder={hint}
        value={typed ?? value}
        onInput={(event) => setTyped(event.currentTarget.value)}
        onChange={onChange}
      />
    </label>
  )
}

/** Returns `text`, which describes a list, unless the keeper could not read that list. */
export const ifKnown = <Text,>({ unknown }: Summary, list: ListName, text: Text): Text | string =>
  unknown?.includes(list) ? t('Unknown: the keeper could not read this list') : text

/** Lets a narrow screen wrap the name after its slashes. */
export const breakable = (name: string): ComponentChildren => name.split(/(?<=\/)/).map((part) => [part, <wbr />])

export const pager = ({ page, pages }: Paged<unknown>): ComponentChildren =>
  pages > 1 && (
    <p class="bar">
      {t('Page {0} of {1}', page, pages)}
      {page > 1 && <a href={hrefWith({ page: page - 1 })}>{t('previous')}</a>}
      {page < pages && <a href={hrefWith({ page: page + 1 })}>{t('next')}</a>}
    </p>
  )

/** A paragraph that begins with a status icon. */
export const markedLine = (health: HealthClass, text: ComponentChildren, role?: 'note'): VNode => (
  <p role={role}>
    {mark(health)}
    {text}
  </p>
)

/** Names the keepers whose data a view lacks. */
export function missingParts(members: readonly string[]): ComponentChildren {
  const phrase = 'Keeper {1} does not answer: its part is missing.|Keepers {1} do not answer: their parts are missing.'
  return members.length > 0 && markedLine('unknown', t(phrase, members.length, members.join(t(', '))), 'note')
}
