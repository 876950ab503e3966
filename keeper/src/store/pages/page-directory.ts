/**
 * Finds the page that holds a key. The directory has two levels, groups and pages, so that a page split moves few
 * array elements. A search compares the key only with fences, which are the lower bounds of the pages.
 */

import { emptyPage, keyText, keyView, type Page } from './page.js'

const GROUP_PAGES_MAX = 256

interface Group {
  readonly pages: Page[]
  /**
   * The fence of each page, as `keyText`. A fence is greater than every key of the previous page, and at most the first
   * key of its own page. Only the very first page may hold keys below its fence.
   */
  readonly fences: string[]
}

/** A page's position in the directory; valid until the next insert or removal. */
export interface PagePosition {
  readonly group: number
  readonly page: number
}

export class PageDirectory {
  #groups: Group[] = []
  /** The first fence of each group. */
  #groupFences: string[] = []
  #lastKey: Uint8Array | undefined
  #lastPosition: PagePosition = { group: 0, page: 0 }

  get empty(): boolean {
    return this.#groups.length === 0
  }

  /** Finds the last page whose fence is ≤ `key`, or else the very first page. The directory must not be empty. */
  locate(key: Uint8Array): PagePosition {
    const text = keyText(key)
    const group = lastAtMost(this.#groupFences, text)
    this.#lastPosition = { group, page: lastAtMost((this.#groups[group] as Group).fences, text) }
    this.#lastKey = key
    return this.#lastPosition
  }

  /** Like `locate`, but reuses the last result if `key` is the same object. */
  locateAgain(key: Uint8Array): PagePosition {
    return key === this.#lastKey ? this.#lastPosition : this.locate(key)
  }

  at(position: PagePosition): Page {
    return (this.#groups[position.group] as Group).pages[position.page] as Page
  }

  /** The adjacent pages within the same group, which suffices for joining small pages. */
  neighbours({ group, page }: PagePosition): { readonly left: Page | undefined; readonly right: Page | undefined } {
    const { pages } = this.#groups[group] as Group
    return { left: pages[page - 1], right: pages[page + 1] }
  }

  /** The page before the one at this position; undefined at the very first. */
  before({ group, page }: PagePosition): Page | undefined {
    return page > 0 ? this.#groups[group]?.pages[page - 1] : this.#groups[group - 1]?.pages.at(-1)
  }

  /** Calls `visit` for each page from `from` on, in order, until it gives false. */
  visit(from: PagePosition, visit: (page: Page) => boolean): void {
    for (let g = from.group; g < this.#groups.length; g++) {
      const { pages } = this.#groups[g] as Group
      for (let p = g === from.group ? from.page : 0; p < pages.length; p++) if (!visit(pages[p] as Page)) return
    }
  }

  /** Creates the first page of an empty directory. */
  begin(id: number): PagePosition {
    this.#insertGroup(0, { pages: [emptyPage(id)], fences: [''] })
    return { group: 0, page: 0 }
  }

  /** Inserts a non-empty page after the one at the given position. */
  insertAfter({ group, page }: PagePosition, next: Page): void {
    this.#lastKey = undefined
    const { pages, fences } = this.#groups[group] as Group
    pages.splice(page + 1, 0, next)
    fences.splice(page + 1, 0, keyText(keyView(next, 0)))
    const half = pages.length >>> 1
    if (pages.length > GROUP_PAGES_MAX)
      this.#insertGroup(group + 1, { pages: pages.splice(half), fences: fences.splice(half) })
  }

  remove({ group, page }: PagePosition): void {
    this.#lastKey = undefined
    const { pages, fences } = this.#groups[group] as Group
    pages.splice(page, 1)
    fences.splice(page, 1)
    if (pages.length > 0) {
      this.#groupFences[group] = fences[0] as string
      return
    }
    this.#groups.splice(group, 1)
    this.#groupFences.splice(group, 1)
  }

  /** Fills an empty directory with pages in order. */
  fill(sorted: readonly Page[]): void {
    for (let at = 0; at < sorted.length; at += GROUP_PAGES_MAX / 2) {
      const pages = sorted.slice(at, at + GROUP_PAGES_MAX / 2)
      this.#insertGroup(this.#groups.length, { pages, fences: pages.map((page) => keyText(keyView(page, 0))) })
    }
  }

  #insertGroup(at: number, group: Group): void {
    this.#groups.splice(at, 0, group)
    this.#groupFences.splice(at, 0, group.fences[0] as string)
  }
}

/** Returns the index of the last fence ≤ `text`; 0 if there is none. */
function lastAtMost(fences: readonly string[], text: string): number {
  let low = 1
  let high = fences.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((fences[middle] as string) <= text) low = middle + 1
    else high = middle
  }
  return low - 1
}
