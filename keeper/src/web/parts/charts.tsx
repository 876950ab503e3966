import type { VNode } from 'preact'
import { useState } from 'preact/hooks'
import type { Details, SeriesPoint } from '../../features/console/types.js'
import { hrefOf } from '../address.js'
import { now } from '../api.js'
import { bytes, count, milliseconds, percent, t } from '../words.js'
import { dateTime } from './time.js'

const minuteMs = 60_000

interface Chart {
  readonly title: string
  readonly field: Exclude<keyof SeriesPoint, 'wallMs' | 'noMetric' | 'first'>
  readonly format: (value: number) => string
}

/** The kind of profile that explains a chart; CPU for the others. */
const profileKinds: Partial<Record<Chart['field'], string>> = {
  rssBytes: 'heap',
  heapBytes: 'heap',
  gcPauseMs: 'heap',
  goroutines: 'goroutine',
  mutexWait: 'mutex',
}

/** A profile has the time of its end, which is up to this long after the sample that called for it. */
const captureMs = 15_000
/** A drag over less of the width, in percent, is a click. */
const dragMin = 1

/** A line breaks when three samples are missing. */
const gapMs = 35_000

/**
 * True if the line connects a point to the point `before` it. Points older than five minutes are a minute apart, so
 * the allowed gap is a minute longer for them.
 */
const continues = ({ first, wallMs }: SeriesPoint, before: SeriesPoint | undefined): boolean =>
  !first &&
  before !== undefined &&
  wallMs - before.wallMs < gapMs + (now() - before.wallMs > 5 * minuteMs ? minuteMs : 0)

/** Whether a point has a value for the field. A sample that an agent took has no lag and no stalls. */
function isMeasured(point: SeriesPoint, field: Chart['field']): boolean {
  if (field === 'metric') return !point.noMetric
  if (field === 'gcPauseMs') return point.heapBytes > 0
  if (field === 'mutexWait') return point.heapBytes > 0 && point.goroutines > 0
  return field === 'cpu' || point[field] > 0
}

/** Rounds up to a round number for the top of an axis. */
function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value || 1))
  return power * ([1, 1.5, 2, 3, 4, 5, 6, 8].find((step) => step * power >= value) ?? 10)
}

/** Where the pointer is in a plot, in percent of its width. */
function positionOf({ clientX, currentTarget }: PointerEvent): number {
  const { left, width } = (currentTarget as Element).getBoundingClientRect()
  return Math.max(0, Math.min(100, ((clientX - left) / width) * 100))
}

/** Charts on one time axis, with lines at config revisions and starts, and one cursor for all. */
export function Charts({
  path,
  points,
  metric,
  changes,
  lagMeasured,
  startsMs,
}: Details['series'] & { readonly path: string }): VNode {
  // The two ends of the range that is being dragged, in percent of the width.
  const [drag, setDrag] = useState<readonly [number, number]>()
  // The index of the selected point. Without one, the newest point is shown.
  const [cursor, setCursor] = useState<number>()
  const last = points.length - 1
  const shown = points[cursor ?? last] ?? points[last]
  if (!shown) return <p class="dim">{t('No samples yet. A process sends one every 10 seconds.')}</p>
  const end = now()
  // Shorten the time axis for a young process, which would be a mere dot on an axis of an hour.
  const spanMs = ([4, 20].find((minutes) => end - (points[0]?.wallMs ?? 0) < minutes * minuteMs) ?? 60) * minuteMs
  // Converts a time to a horizontal position, in percent of the width.
  const x = (ms: number): number => 100 - ((end - ms) / spanMs) * 100
  const tickMs = spanMs / 4
  const ticks = [0, 1, 2, 3]
    .map((back) => (Math.floor(end / tickMs) - back) * tickMs)
    .filter((ms) => x(ms) > 5 && x(ms) < 95)
  const marks = changes.filter(({ wallMs }) => x(wallMs) > 0)
  // Omit a label that is too near the left edge, or that would overlap a newer label.
  const labelled = marks.filter(
    ({ wallMs }, at) => x(wallMs) > 8 && x(marks[at - 1]?.wallMs ?? Infinity) - x(wallMs) > 18,
  )
  const charts: Chart[] = [
    { title: 'CPU', field: 'cpu', format: percent },
    { title: t('Memory'), field: 'rssBytes', format: bytes },
  ]
  const runtimeCharts: Chart[] = [
    { title: t('Heap'), field: 'heapBytes', format: bytes },
    { title: t('Longest GC pause'), field: 'gcPauseMs', format: milliseconds },
    { title: t('Goroutines'), field: 'goroutines', format: count },
    { title: t('Waiting for mutexes'), field: 'mutexWait', format: count },
  ]
  charts.push(...runtimeCharts.filter(({ field }) => points.some((point) => isMeasured(point, field))))
  if (lagMeasured) charts.push({ title: t('Event-loop lag p99'), field: 'lagMs', format: milliseconds })
  if (points.some(({ stallMs }) => stallMs > 0))
    charts.push({ title: t('Longest stall'), field: 'stallMs', format: milliseconds })
  if (metric) charts.push({ title: metric, field: 'metric', format: count })

  const onKey = ({ key }: KeyboardEvent): void => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[key]
    if (step) setCursor(Math.max(0, Math.min(last, (cursor ?? last) + step)))
  }
  const onPointer = (event: PointerEvent): void => {
    const distances = points.map(({ wallMs }) => Math.abs(x(wallMs) - positionOf(event)))
    setCursor(distances.indexOf(Math.min(...distances)))
    if (drag) setDrag([drag[0], positionOf(event)])
  }
  const onDown = (event: PointerEvent): void => {
    // A finger moves the cursor, or scrolls.
    if (event.pointerType === 'touch' || event.button !== 0) return
    ;(event.currentTarget as Element).setPointerCapture(event.pointerId)
    setDrag([positionOf(event), positionOf(event)])
  }
  const profileHref = (field: Chart['field'], ends: readonly number[]): string => {
    const timeAt = (position: number): number => Math.round(end - ((100 - position) / 100) * spanMs)
    const [from, to] = [timeAt(Math.min(...ends)), timeAt(Math.max(...ends)) + captureMs]
    return hrefOf('profile', '', { target: path, kind: profileKinds[field] ?? 'cpu', from, to })
  }
  const onUp = (field: Chart['field']): void => {
    setDrag(undefined)
    if (drag && Math.abs(drag[1] - drag[0]) >= dragMin) location.hash = profileHref(field, drag)
  }
  const vertical = (kind: string, ms: number): VNode => <line class={kind} x1={x(ms)} x2={x(ms)} y1="0" y2="100" />
  const draw = ({ title, field, format }: Chart): VNode => {
    const measured = points.filter((point) => isMeasured(point, field))
    const maxValue = Math.max(0, ...points.map((point) => point[field]))
    const top = roundUp(field === 'cpu' ? Math.max(1, maxValue) : maxValue * 1.2)
    return (
      <div class="chart">
        <p>
          <a href={profileHref(field, [0, 100])} title={t('The flame graph of this time')}>
            {title}
          </a>
          <b>
            {/* Show the sample's time if the cursor selects it, or if the newest sample is stale. */}
            {(cursor !== undefined || end - shown.wallMs > gapMs) && `${dateTime(shown.wallMs).slice(11)}\u2002`}
            {measured.includes(shown) ? format(shown[field]) : '–'}
          </b>
        </p>
        <div
          class="plot"
          onPointerDown={onDown}
          onPointerMove={onPointer}
          onPointerUp={() => onUp(field)}
          onPointerCancel={() => setDrag(undefined)}
          onPointerLeave={() => setCursor(undefined)}
        >
          <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
            {[0, 50].map((y) => (
              <line x1="0" x2="100" y1={y} y2={y} />
            ))}
            {drag && <rect x={Math.min(...drag)} width={Math.abs(drag[1] - drag[0])} y="0" height="100" />}
            {startsMs.map((ms) => vertical('start', ms))}
            {marks.map(({ wallMs }) => vertical('change', wallMs))}
            <path
              d={measured
                .map(
                  (point, at) =>
                    `${continues(point, measured[at - 1]) ? 'L' : 'M'}${x(point.wallMs)} ${100 - (point[field] / top) * 100}h0.01`,
                )
                .join('')}
            />
            {cursor !== undefined && vertical('cursor', shown.wallMs)}
          </svg>
          {labelled.map(({ wallMs, revision }) => (
            <span class="change" style={{ left: `${Math.min(94, x(wallMs))}%` }}>
              r{revision}
            </span>
          ))}
          <span>{format(top)}</span>
        </div>
        <div class="axis">
          {ticks.map((ms) => (
            <span style={{ left: `${x(ms)}%` }}>{dateTime(ms).slice(11, 16)}</span>
          ))}
        </div>
      </div>
    )
  }
  return (
    <div
      class="charts"
      role="slider"
      tabIndex={0}
      aria-label={t('The last hour; arrow keys move the cursor')}
      aria-valuemax={last}
      aria-valuenow={cursor ?? last}
      aria-valuetext={[
        dateTime(shown.wallMs),
        ...charts.map(({ title, field, format }) => `${title} ${format(shown[field])}`),
      ].join(', ')}
      onKeyDown={onKey}
      onBlur={() => setCursor(undefined)}
    >
      {charts.map(draw)}
    </div>
  )
}
