/** Shows shell commands with a button that copies them. */

import type { VNode } from 'preact'
import { useRef, useState } from 'preact/hooks'
import { shellWord } from '../../base/safe-text.js'
import { namespace, site } from '../settings.js'
import { type Phrase, t } from '../words.js'

export function Command({ words }: { readonly words: readonly string[] }): VNode {
  const text = words.map(shellWord).join(' ')
  const code = useRef<HTMLElement>(null)
  const [label, setLabel] = useState<Phrase>('copy')
  const copy = async (): Promise<void> => {
    if (code.current) getSelection()?.selectAllChildren(code.current)
    try {
      await navigator.clipboard.writeText(text)
      setLabel('copied')
    } catch {
      // A page on plain HTTP has no clipboard.
      setLabel('press Ctrl-C')
    }
    setTimeout(() => setLabel('copy'), 2_000)
  }
  return (
    <div class="cmd">
      <code ref={code}>{text}</code>
      <button type="button" aria-live="polite" onClick={copy}>
        {t(label)}
      </button>
    </div>
  )
}

/** A command of `keeper` to copy. */
export const keeperCommand = (...words: string[]): VNode => (
  <Command
    words={['keeper', ...words, ...(namespace ? ['--namespace', namespace] : []), ...(site ? ['--site', site] : [])]}
  />
)
