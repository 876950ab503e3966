interface Splice {
  readonly start: number
  readonly end: number
  readonly text: string
  readonly isScalar: boolean
}

export class Splices {
  /** The file's text, with a line end added if its last line has none. */
  readonly text: string
  readonly #lineEnd: string
  /** False if that line end was added. */
  readonly hasLastLineEnd: boolean
  readonly #all: Splice[] = []

  constructor(text: string) {
    this.#lineEnd = /\r?\n/.exec(text)?.[0] ?? '\n'
    this.hasLastLineEnd = text === '' || text.endsWith('\n')
    this.text = this.hasLastLineEnd ? text : text + this.#lineEnd
  }

  /** False if the edits only replace one-line scalars, which cannot change the structure of the text. */
  get needsReparse(): boolean {
    return this.#all.some(({ isScalar }) => !isScalar)
  }

  get count(): number {
    return this.#all.length
  }

  /** Line feeds in `text` become the file's line ends. Insertions at one offset keep their order. */
  replace(start: number, end: number, text: string, isScalar = false): void {
    const written = this.#lineEnd === '\n' ? text : text.replace(/\r?\n/g, this.#lineEnd)
    this.#all.push({ start, end, text: written, isScalar })
  }

  /** As `replace`, for a scalar that parses to its value in every position. */
  replaceScalar(start: number, end: number, text: string): void {
    this.replace(start, end, text, !/\n|\\$/.test(text) && !this.text.slice(start, end).includes('\n'))
  }

  insert(offset: number, text: string): void {
    if (text !== '') this.replace(offset, offset, text)
  }

  removeLines(start: number, end: number): void {
    this.replace(this.lineStart(start), this.nextLine(end), '')
  }

  /** Forgets all but the first `count` replacements. */
  rollBack(count: number): void {
    this.#all.length = count
  }

  lineStart(offset: number): number {
    return offset === 0 ? 0 : this.text.lastIndexOf('\n', offset - 1) + 1
  }

  nextLine(offset: number): number {
    return this.text.indexOf('\n', offset) + 1 || this.text.length
  }

  /** The white space before `offset` in its line. Undefined if the line has more before it. */
  indentBefore(offset: number): string | undefined {
    let start = offset
    while (this.text[start - 1] === ' ' || this.text[start - 1] === '\t') start--
    return start === 0 || this.text[start - 1] === '\n' ? this.text.slice(start, offset) : undefined
  }

  matchAt(pattern: RegExp, offset: number): RegExpExecArray | null {
    pattern.lastIndex = offset
    return pattern.exec(this.text)
  }

  result(): string {
    const pieces: string[] = []
    let done = 0
    for (const { start, end, text } of this.#all.toSorted((a, b) => a.start - b.start || a.end - b.end)) {
      pieces.push(this.text.slice(done, start), text)
      done = Math.max(done, end)
    }
    const whole = pieces.join('') + this.text.slice(done)
    // A line that has become the last keeps its end, which a block scalar counts.
    const isLastRemoved = done === this.text.length && pieces.at(-1) === ''
    return this.hasLastLineEnd || isLastRemoved || !whole.endsWith(this.#lineEnd)
      ? whole
      : whole.slice(0, -this.#lineEnd.length)
  }
}
