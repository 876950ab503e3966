// Builds the console into keeper/dist/web: index.html, and a script and a style sheet with hashes in their names.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, extname } from 'node:path'
import { buildSync } from 'esbuild'

const source = 'keeper/src/web'
const outdir = 'keeper/dist/web'
const noticeOf = (name) => `/*! Contains ${name}.\n${readFileSync(`node_modules/${name}/LICENSE`, 'utf8')}*/`
const { outputFiles } = buildSync({
  entryPoints: [`${source}/main.tsx`, `${source}/styles/console.css`],
  entryNames: 'console-[hash]',
  outdir,
  bundle: true,
  minify: true,
  charset: 'utf8',
  target: 'es2022',
  banner: { js: ['preact', 'diff'].map(noticeOf).join('\n') },
  write: false,
})
const files = new Map(outputFiles.map(({ path, text }) => [basename(path), text]))
let html = readFileSync(`${source}/index.html`, 'utf8')
for (const name of files.keys()) html = html.replace(`console${extname(name)}`, name)
files.set('index.html', html)

mkdirSync(outdir, { recursive: true })
for (const [name, text] of files) writeFileSync(`${outdir}/${name}`, text)
for (const name of readdirSync(outdir)) if (!files.has(name)) rmSync(`${outdir}/${name}`)
