/** Builds the programs whose profiles the tests and the bench read. */

import { mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { build } from 'esbuild'
import { go } from '../harness/go.js'

const root = join(import.meta.dirname, '../..')

/** Builds `go-incidents` in `folder`, and returns its path. The dear version also has all functions a line lower. */
export async function buildGoService(folder: string, isDear = false): Promise<string> {
  const source = await readFile(join(import.meta.dirname, 'go-incidents/main.go'), 'utf8')
  const [file, program] = [join(folder, 'main.go'), join(folder, 'service')]
  await mkdir(folder, { recursive: true })
  await writeFile(file, isDear ? source.replace('topicRounds = 1\n', 'topicRounds = 12_000_000\n\n') : source)
  // The module of the conformance driver has the SDK and its dependencies.
  await go(['build', '-o', program, file], join(root, 'test/sdk-conformance/go'))
  return program
}

/** Writes real profiles of Go into `folder`: `KIND-ROUND.pb.gz`. */
export async function writeGoProfiles(folder: string, rounds: number, ms: number): Promise<void> {
  await go(['run', join(import.meta.dirname, 'go-work/main.go'), folder, `${rounds}`, `${ms}`])
}

const typeScriptOf = (isDear: boolean): string => `import { Keeper } from '@keeper/sdk'
${isDear ? "import { hostname } from 'node:os'\nconst greet = (): string => hostname()\nconsole.log(greet(), greet())" : ''}
let sink = 0
const sessions: object[] = []
export const table: number[] = new Array(3e6).fill(1)
function signFrame(): void {
  for (let at = 0; at < 1.5e6; at++) sink = (sink * 31 + at) | 0
}
const checkTopic = (rounds: number): void => {
  for (let at = 0; at < rounds; at++) sink = (sink * 31 + at) | 0
}
function rememberSession(): void {
  for (let at = 0; at < 300; at++) sessions.push({ at, rooms: [at, sink] })
}
async function main(): Promise<void> {
  const role = process.env.KEEPER_ROLE
  const keeper = await Keeper.join()
  const config = await keeper.config<{ bad: boolean }>('shop/' + role)
  setInterval(() => {
    if (role === 'tscpu') [signFrame(), checkTopic(${isDear ? '1.2e6' : '1'})]
    else if (config.value.bad) rememberSession()
  }, 97)
  keeper.run({})
}
void main()
`

/** Bundles and minifies a TypeScript service with its SDK in `folder`, and returns its path. */
export async function bundleService(folder: string, isDear = false): Promise<string> {
  const [file, outfile] = [join(folder, 'src/service.ts'), join(folder, 'dist/service.cjs')]
  await mkdir(join(folder, 'src'), { recursive: true })
  await writeFile(file, typeScriptOf(isDear))
  const output = { outfile, format: 'cjs', platform: 'node', minify: true, sourcemap: true } as const
  await build({ entryPoints: [file], bundle: true, nodePaths: [join(root, 'node_modules')], ...output })
  return outfile
}
