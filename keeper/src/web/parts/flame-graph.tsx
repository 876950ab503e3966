import type { VNode } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { visible } from '../../base/safe-text.js'
import { type Call, type CallTree, calleesOf, matches } from '../call-tree.js'
import { t } from '../words.js'

const rowPx = 24
/** Browsers limit the height of a canvas. */
const rowsMax = 200

interface Props {
  readonly tree: CallTree
  readonly chosen: Call
  readonly search: string
  /** If true, calls that take more time than in the baseline profile are coloured. */
  readonly isCompared: boolean
  readonly format: (amount: number) => string
  readonly onChoose: (call: Call) => void
}

export const nameOf = (call: Call): string => (call.parent ? call.of.name : t('all of it'))

/** Returns a call's left and right edge in pixels, on a scale where the call `zoom` fills the width. */
function edgesOf({ start, total }: Call, zoom: Call, width: number): [number, number] {
  const x = (share: number): number => Math.max(0, Math.min(1, (share - zoom.start) / zoom.total)) * width
  return [x(start), x(start + total)]
}

function paint(canvas: HTMLCanvasElement, zoom: Call, { tree, chosen, search, isCompared }: Props): void {
  const width = canvas.clientWidth
  canvas.width = width * devicePixelRatio
  canvas.height = canvas.clientHeight * devicePixelRatio
  const context = canvas.getContext('2d')
  if (!context) return
  const style = getComputedStyle(canvas)
  const css = (name: string): string => style.getPropertyValue(name)
  context.scale(devicePixelRatio, devicePixelRatio)
  context.font = `12px ${css('--sans')}`
  context.textBaseline = 'middle'
  context.strokeStyle = css('--sel')
  for (const call of tree.calls) {
    const [left, right] = edgesOf(call, zoom, width)
    if (right - left < 1) continue
    const opacity = matches(call.of, search) ? 1 : 0.35
    const grown = isCompared ? Math.max(0, call.total - call.totalBefore) / tree.root.total : 0
    context.save()
    context.beginPath()
    context.rect(left, call.depth * rowPx, right - left - 1, rowPx - 1)
    context.clip()
    context.globalAlpha = opacity
    context.fillStyle = css(call.of.own ? '--line' : '--soft')
    context.fill()
    // Tint the box by how much the call grew from the baseline profile.
    context.globalAlpha = opacity * Math.min(1, grown * 2.5) * Number(css('--grown'))
    context.fillStyle = css('--change-fill')
    context.fill()
    context.globalAlpha = opacity
    context.lineWidth = call === chosen ? 4 : 2
    if (call === chosen || (search && opacity === 1)) context.stroke()
    context.fillStyle = css('--ink')
    if (right - left > 28) context.fillText(visible(nameOf(call)), left + 5, (call.depth + 0.5) * rowPx)
    context.restore()
  }
}

export function FlameGraph(props: Props): VNode {
  const { tree, chosen, onChoose } = props
  const canvas = useRef<HTMLCanvasElement>(null)
  const [zoomed, setZoom] = useState(tree.root)
  // New data makes a new tree, which does not contain the call that was zoomed.
  const zoom = tree.calls.includes(zoomed) ? zoomed : tree.root
  useLayoutEffect(() => {
    if (canvas.current) paint(canvas.current, zoom, props)
  })
  const callAt = ({ offsetX, offsetY }: MouseEvent): Call | undefined => {
    const width = canvas.current?.clientWidth ?? 0
    return tree.calls.find((call) => {
      const [left, right] = edgesOf(call, zoom, width)
      return call.depth === Math.floor(offsetY / rowPx) && offsetX >= left && offsetX < right
    })
  }
  const onClick = (event: MouseEvent): void => {
    const call = callAt(event)
    if (!call) return
    // A click zooms in on a call. A click on the zoomed call zooms out to its caller.
    setZoom(call === zoom ? (call.parent ?? call) : call)
    onChoose(call)
  }
  const onMove = (event: MouseEvent): void => {
    const call = callAt(event)
    canvas.current?.setAttribute('title', call ? `${visible(nameOf(call))} ${props.format(call.total)}` : '')
  }
  const onKey = (event: KeyboardEvent): void => {
    const siblings = chosen.parent ? calleesOf(chosen.parent) : []
    const at = siblings.indexOf(chosen)
    const moves: Record<string, Call | undefined> = {
      ArrowUp: chosen.parent,
      ArrowDown: calleesOf(chosen)[0],
      ArrowLeft: siblings[at - 1],
      ArrowRight: siblings[at + 1],
    }
    if (event.key in moves) onChoose(moves[event.key] ?? chosen)
    else if (event.key === 'Enter') setZoom(chosen)
    else if (event.key === 'Escape') setZoom(tree.root)
    else return
    event.preventDefault()
  }
  // The canvas ends at the deepest call that is wide enough to see: more than 1/100 of the zoomed call.
  const rows = Math.min(rowsMax, (tree.calls.findLast(({ total }) => total > zoom.total / 100)?.depth ?? 0) + 1)
  return (
    <canvas
      ref={canvas}
      tabIndex={0}
      aria-label={t('Flame graph; arrow keys move, Enter zooms in, Escape zooms out')}
      style={{ height: `${rows * rowPx}px` }}
      onClick={onClick}
      onMouseMove={onMove}
      onKeyDown={onKey}
    />
  )
}
