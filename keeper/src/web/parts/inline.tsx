/** Inline links and marks for sentences and table cells. */

import type { ComponentChildren, VNode } from 'preact'
import { useState } from 'preact/hooks'
import type { HealthClass, ListName, Paged, ProcessRow, Summary } from '../../features/console/types.js'
import { hrefOf, hrefWith, setQuery } from '../address.js'
import type { ApiError } from '../api.js'
import { type Phrase, stateWord, t } from '../words.js'

export const mono = (text: string): VNode => <span class="m">{text}</span>

/** Returns the instance in a process path: `room-7` for `push/room/room-7`. */
export const instanceOf = (path: string): string => path.split('/').at(-1) ?? path

export const processLink = (path: string): VNode => (
  <a class="m" href={hrefOf('process', path)}>
    {instanceOf(path)}
  </a>
)
export const configLink = (name: string): VNode => (
  <a class="m" href={hrefOf('config', name)}>
    {name}
  </a>
)
export const revisionLink = (revision: number): VNode => (
  <a class="m" href={hrefOf('timeline', `r${revision}`)}>
    r{revision}
  </a>
)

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

/** Names the keepers whose data a view lacks. */
export const missingParts = (members: readonly string[]): ComponentChildren =>
  members.length > 0 && (
    <p role="note">
      {mark('unknown')}
      {t(
        'Keeper {1} does not answer: its part is missing.|Keepers {1} do not answer: their parts are missing.',
        members.length,
        members.join(t(', ')),
      )}
    </p>
  )
