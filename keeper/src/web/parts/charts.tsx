import type { VNode } from 'preact'
import { useState } from 'preact/hooks'
import type { Details, SeriesPoint } from '../../features/console/types.js'
import { now } from '../api.js'
import { bytes, count, milliseconds, percent, t } from '../words.js'
import { dateTime } from './time.js'

const minuteMs = 60_000

interface Chart {
  readonly title: string
  readonly field: 'cpu' | 'lagMs' | 'stallMs' | 'rssBytes' | 'metric'
  readonly format: (value: number) => string
}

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
const isMeasured = (point: SeriesPoint, field: Chart['field']): boolean =>
  field === 'metric' ? !point.noMetric : field === 'cpu' || point[field] > 0

/** Rounds up to a round number for the top of an axis. */
function roundUp(value: number): number {
  const power = 10 ** Math.floor(Math.log10(value || 1))
  return power * ([1, 1.5, 2, 3, 4, 5, 6, 8].find((step) => step * power >= value) ?? 10)
}

/** Charts on one time axis, with lines at config revisions and starts, and one cursor for all. */
export function Charts({ points, metric, changes, lagMeasured, startsMs }: Details['series']): VNode {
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
  if (lagMeasured) charts.push({ title: t('Event-loop lag p99'), field: 'lagMs', format: milliseconds })
  if (points.some(({ stallMs }) => stallMs > 0))
    charts.push({ title: t('Longest stall'), field: 'stallMs', format: milliseconds })
  if (metric) charts.push({ title: metric, field: 'metric', format: count })

  const onKey = ({ key }: KeyboardEvent): void => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[key]
    if (step) setCursor(Math.max(0, Math.min(last, (cursor ?? last) + step)))
  }
  const onPointer = ({ clientX, currentTarget }: PointerEvent): void => {
    const { left, width } = (currentTarget as Element).getBoundingClientRect()
    const distances = points.map(({ wallMs }) => Math.abs(x(wallMs) - ((clientX - left) / width) * 100))
    setCursor(distances.indexOf(Math.min(...distances)))
  }
  const vertical = (kind: string, ms: number): VNode => <line class={kind} x1={x(ms)} x2={x(ms)} y1="0" y2="100" />
  const draw = ({ title, field, format }: Chart): VNode => {
    const measured = points.filter((point) => isMeasured(point, field))
    const maxValue = Math.max(0, ...points.map((point) => point[field]))
    const top = roundUp(field === 'cpu' ? Math.max(1, maxValue) : maxValue * 1.2)
    return (
      <div class="chart">
        <p>
          {title}
          <b>
            {/* Show the sample's time if the cursor selects it, or if the newest sample is stale. */}
            {(cursor !== undefined || end - shown.wallMs > gapMs) && `${dateTime(shown.wallMs).slice(11)}\u2002`}
            {measured.includes(shown) ? format(shown[field]) : '–'}
          </b>
        </p>
        <div class="plot" onPointerMove={onPointer} onPointerLeave={() => setCursor(undefined)}>
          <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
            {[0, 50].map((y) => (
              <line x1="0" x2="100" y1={y} y2={y} />
            ))}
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
