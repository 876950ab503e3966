// Writes keeper/dist/build.json: a hash of the product's sources. It tells builds with one version number apart, and
// is the same wherever the same sources are built.
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { sep } from 'node:path'

const file = 'keeper/dist/build.json'
const idChars = 8

const sources = ['proto', 'sdk', 'agent', 'keeper']
  .flatMap((name) => readdirSync(`${name}/src`, { recursive: true }).map((path) => `${name}/src/${path}`))
  .map((path) => path.replaceAll(sep, '/'))
  .filter((path) => /\.(?:tsx?|json|css|html)$/.test(path) && !/\.test\.|\/\./.test(path))

const hash = createHash('sha256')
for (const path of ['package.json', ...sources.sort()])
  hash.update(`${path}\0${readFileSync(path, 'utf8').replaceAll('\r\n', '\n')}\0`)

const text = `${JSON.stringify({ id: hash.digest('hex').slice(0, idChars) })}\n`
if (!existsSync(file) || readFileSync(file, 'utf8') !== text) {
  writeFileSync(`${file}.new`, text)
  renameSync(`${file}.new`, file)
}
