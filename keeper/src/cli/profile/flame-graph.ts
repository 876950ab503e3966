import type { AddedProfile } from '../../base/profile/profile.js'
import { placeOf } from '../../base/profile/ranking.js'

interface Node {
  readonly name: string
  readonly where: string
  /** The sum of the samples in this function and its callees: microseconds in a CPU profile. */
  us: number
  readonly children: Map<number, Node>
}

/** A self-contained HTML flame graph. Clicking a function zooms in. */
export function flameGraph({ frames, stacks }: AddedProfile, title: string): string {
  const root: Node = { name: 'all', where: '', us: 0, children: new Map() }
  for (const [stack, us] of stacks) {
    root.us += us
    let node = root
    // A stack lists its innermost frame first. A frame is `[name, file, line]`.
    for (const frame of [...stack].reverse()) {
      const found = frames[frame] ?? ['', '', 0]
      const where = placeOf(found)
      const name = found[0] === '(anonymous)' ? `(anonymous) ${where.split('/').at(-1)}` : found[0]
      const child = node.children.get(frame) ?? { name, where, us: 0, children: new Map() }
      node.children.set(frame, child)
      child.us += us
      node = child
    }
  }
  // Function names are untrusted, so they must never be parsed as markup.
  const data = JSON.stringify(toJson(root)).replaceAll('<', '\\u003c')
  return page.replace(/TITLE|DATA/g, (word) => (word === 'DATA' ? data : escaped(title)))
}

const toJson = ({ name, where, us, children }: Node): object => ({
  name,
  where,
  us,
  children: [...children.values()].sort((a, b) => b.us - a.us).map(toJson),
})

const escaped = (text: string): string => text.replace(/[&<>"']/g, (char) => `&#${char.charCodeAt(0)};`)

const page = `<!doctype html>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'">
<title>TITLE</title>
<style>
body { font: 13px system-ui, sans-serif; margin: 1rem }
#graph { position: relative }
#graph div { position: absolute; height: 19px; line-height: 19px; overflow: hidden; white-space: nowrap; cursor: pointer;
  border-radius: 2px; padding: 0 3px; box-sizing: border-box; border: 1px solid #fff; color: #222 }
</style>
<p><b>TITLE</b></p>
<p id="told">Click a function to look into it; click the top bar to go back.</p>
<div id="graph"></div>
<script>
const root = DATA
const graph = document.getElementById('graph')
const told = document.getElementById('told')
function show(top, path) {
  graph.replaceChildren()
  let depth = 0
  const draw = (node, left, width, level, way) => {
    if (width < 0.05) return
    depth = Math.max(depth, level)
    const bar = document.createElement('div')
    const share = ((100 * node.us) / root.us).toFixed(1) + ' %'
    bar.textContent = node.name
    bar.title = node.name + ' · ' + node.where + ' · ' + share
    bar.style.left = left + '%'
    bar.style.width = width + '%'
    bar.style.top = level * 20 + 'px'
    let hue = 0
    for (const char of node.where) hue = (hue * 31 + char.charCodeAt(0)) % 50
    bar.style.background = 'hsl(' + (10 + hue) + ' 80% 72%)'
    bar.onclick = () => { told.textContent = bar.title; show(level < path.length ? way[way.length - 1] : node, level < path.length ? way.slice(0, -1) : way) }
    graph.append(bar)
    let at = left
    for (const child of node.children) {
      const share = (width * child.us) / node.us
      draw(child, at, share, level + 1, [...way, node])
      at += share
    }
  }
  path.forEach((node, level) => draw({ ...node, children: [] }, 0, 100, level, path.slice(0, level + 1)))
  draw(top, 0, 100, path.length, path)
  graph.style.height = (depth + 2) * 20 + 'px'
}
show(root, [])
</script>
`
