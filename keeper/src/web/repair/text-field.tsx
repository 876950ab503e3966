import type { VNode } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import type { ShownDiagnostic } from '../../features/console/types.js'
import { t } from '../words.js'
import { diagnosticText } from './plan.js'

interface Props {
  readonly label: string
  readonly text: string
  /** The diagnostics that point to a line in this text. */
  readonly diagnostics: readonly ShownDiagnostic[]
  readonly onInput: (text: string) => void
}

/** A text area with line numbers. A layer behind the text shows each diagnostic at its line. */
export function TextField({ label, text, diagnostics, onInput }: Props): VNode {
  const area = useRef<HTMLTextAreaElement>(null)
  const numbers = useRef<HTMLPreElement>(null)
  const layer = useRef<HTMLDivElement>(null)
  const lines = text.split('\n')
  useLayoutEffect(() => {
    if (numbers.current) numbers.current.textContent = lines.map((_, at) => at + 1).join('\n')
  }, [lines.length])
  useLayoutEffect(() => area.current?.focus({ preventScroll: true }), [])
  const onScroll = (): void => layer.current?.style.setProperty('top', `${-(area.current?.scrollTop ?? 0)}px`)
  const goTo = ({ line, column }: ShownDiagnostic): void => {
    // The character offset of the diagnostic. Lines and columns count from 1, and each line ends with a newline.
    const at = lines.slice(0, line - 1).reduce((sum, one) => sum + one.length + 1, Math.max(0, column - 1))
    area.current?.focus()
    area.current?.setSelectionRange(at, at)
    area.current?.scrollTo(0, ((line - 3) / lines.length) * area.current.scrollHeight)
  }
  // Show only the first diagnostic of each line.
  const marked = diagnostics.filter(({ line }, at) => diagnostics.findIndex((one) => one.line === line) === at)
  return (
    <>
      <div class="editor">
        <div ref={layer} aria-hidden="true">
          <pre ref={numbers} />
          {marked.map((one) => (
            <p
              class={one.severity === 'error' ? 'wrong' : 'change'}
              style={{ '--at': one.line, '--chars': lines[one.line - 1]?.length ?? 0 }}
            >
              {diagnosticText(one)}
            </p>
          ))}
        </div>
        <textarea
          ref={area}
          aria-label={label}
          rows={Math.min(28, lines.length + 3)}
          wrap="off"
          spellcheck={false}
          autocapitalize="off"
          autocomplete="off"
          value={text}
          onScroll={onScroll}
          onInput={(event) => onInput(event.currentTarget.value)}
        />
      </div>
      <p class="buttons">
        {marked.map((one) => (
          <button type="button" onClick={() => goTo(one)}>
            {t('Go to line {0}', one.line)}
          </button>
        ))}
      </p>
    </>
  )
}
