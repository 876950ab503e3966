import type { ComponentChildren, VNode } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { t } from '../words.js'

interface DialogProps {
  readonly title: string
  readonly onClose: () => void
  readonly children: ComponentChildren
}

export function Dialog({ title, onClose, children }: DialogProps): VNode {
  const dialog = useRef<HTMLDialogElement>(null)
  useLayoutEffect(() => dialog.current?.showModal(), [])
  // The browser reports the closing later, when another dialog may have replaced this one.
  const closed = (): void => {
    if (dialog.current?.isConnected) onClose()
  }
  return (
    <dialog ref={dialog} aria-label={title} onClose={closed}>
      <h1>{title}</h1>
      {children}
      <p class="buttons">
        <button type="button" onClick={() => dialog.current?.close()}>
          {t('Close')}
        </button>
      </p>
    </dialog>
  )
}
