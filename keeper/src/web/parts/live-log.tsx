import type { VNode } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { consoleLimits } from '../../base/limits/console.js'
import { type ApiError, asApiError, getDetail, retryMs, usePolling } from '../api.js'
import { type LogLine, LogTail, plainLine } from '../log-tail.js'
import { t } from '../words.js'
import { keeperCommand } from './commands.js'
import { errorLine, heading } from './inline.js'

const pollMs = 1_000

interface Log {
  readonly lines?: readonly LogLine[]
  /** True if more lines arrived since the last request than the console keeps. */
  readonly isFlood?: boolean
  readonly error?: ApiError
}

/** Polls the end of a log. If it falls behind it skips to the end, which bounds the cost of a very busy log. */
function useLog(name: string, isPaused: boolean): Log {
  const [log, setLog] = useState<Log>({})
  // These variables belong to the polling closure below, which keeps them from the render that started it.
  let [tail, cursor, linesRead] = [new LogTail(), '', 0]
  let wasBehind = false
  usePolling([name, isPaused], 0, async (isWanted) => {
    if (isPaused) return undefined
    if (document.hidden) return pollMs
    try {
      const page = await getDetail('logs', { name, cursor })
      cursor = page.cursor
      linesRead += tail.add(Uint8Array.from(atob(page.base64), (char) => char.charCodeAt(0)))
      const isFlood = linesRead > 2 * consoleLimits.consoleLogLines
      if (isWanted()) setLog({ lines: tail.lines, isFlood: isFlood || wasBehind })
      // Fetch the next page at once, unless the log grows too fast. Then start over at its end, without a cursor.
      if (page.more && !isFlood) return 0
      linesRead = 0
      wasBehind = page.more
      if (wasBehind) [tail, cursor] = [new LogTail(), '']
      return pollMs
    } catch (thrown) {
      setLog((old) => ({ ...old, error: asApiError(thrown) }))
      return retryMs
    }
  })
  return log
}

export function LiveLog({ path }: { readonly path: string }): VNode {
  const [isPaused, setPaused] = useState(false)
  const [search, setSearch] = useState('')
  const { lines, isFlood, error } = useLog(path, isPaused)
  const lastTop = useRef(0)
  const box = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    if (!isPaused) box.current?.scrollTo(0, box.current.scrollHeight)
  }, [lines, isPaused, search])
  // Scrolling up pauses the log.
  const onScroll = (): void => {
    const { scrollHeight = 0, scrollTop = 0, clientHeight = 0 } = box.current ?? {}
    if (scrollTop < lastTop.current && scrollHeight - scrollTop - clientHeight > 40) setPaused(true)
    lastTop.current = scrollTop
  }
  const found = lines?.filter(({ text }) => plainLine(text).toLowerCase().includes(search.toLowerCase()))
  return (
    <section>
      {heading(t('Log'), isPaused ? t('paused') : t('the last {0} lines', consoleLimits.consoleLogLines))}
      <div class="bar close">
        <input
          type="search"
          aria-label={t('Filter the log')}
          placeholder={t('Filter the log')}
          onInput={(event) => setSearch(event.currentTarget.value)}
        />
        <button type="button" onClick={() => setPaused(!isPaused)}>
          {t(isPaused ? 'Follow the log' : 'Pause the log')}
        </button>
        {keeperCommand('logs', path, '-f')}
      </div>
      {errorLine(error)}
      <div ref={box} class="lines" role="log" aria-live="off" aria-label={t('Log')} hidden={!found} onScroll={onScroll}>
        {found?.map(({ text, cut }) => (
          <div>
            {plainLine(text)}
            {cut > 0 && <span class="dim"> {t('… {0} more characters', cut)}</span>}
          </div>
        ))}
        {found?.length === 0 && <span class="dim">{t('No lines to show.')}</span>}
      </div>
      {isFlood && (
        <p class="dim">{t('It writes faster than the page shows, so lines are skipped. The command prints all.')}</p>
      )}
    </section>
  )
}
