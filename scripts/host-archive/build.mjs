// Writes keeper-VERSION-linux-ARCH.tar.gz and its checksum: the npm package, its locked dependencies and the Node of
// node.json. The same input gives the same bytes, because install.sh tells versions apart by their checksum.
import { createHash } from 'node:crypto'
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { Command, Option } from 'commander'
import { spawnSync } from 'cross-spawn'
import * as tar from 'tar'
import { launcherScript } from '../../keeper/dist/cli/install/layout.js'

/** @type {(file: string) => any} */
const readJson = (file) => JSON.parse(readFileSync(file, 'utf8'))
const root = resolve(import.meta.dirname, '../..')
const { version } = readJson(join(root, 'package.json'))
const node = readJson(join(import.meta.dirname, 'node.json'))
const architectures = Object.keys(node.integrity)
/** The workspaces that the npm package contains. */
const shipped = ['proto', 'sdk', 'agent', 'keeper']
/** Types and source maps are two files in five, and only slow the unpacking. */
const neverLoaded = /\.d\.[cm]?ts$|\/node_modules\/.*\.map$/
const mtime = new Date('2000-01-01T00:00:00Z')

/** @type {(cwd: string, ...args: string[]) => string} */
function npm(cwd, ...args) {
  const quiet = [
    '--prefer-offline',
    '--ignore-scripts',
    '--no-audit',
    '--no-fund',
    '--loglevel=error',
    '--fetch-retries=1',
  ]
  const { status, stdout, error } = spawnSync('npm', [...args, ...quiet], {
    cwd,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  if (status !== 0)
    throw new Error(`npm ${args[0]} failed${error ? `: ${error.message}` : ''}. --no-archive needs no registry`)
  return String(stdout)
}

/** @type {(algorithm: string, file: string) => import('node:crypto').Hash} */
const hashOf = (algorithm, file) => createHash(algorithm).update(readFileSync(file))

/** @type {(file: string, cwd: string, paths?: string[]) => void} */
function unpack(file, cwd, paths = []) {
  mkdirSync(cwd, { recursive: true })
  tar.extractSync({ file, cwd, strip: 1, strict: true }, paths)
}

/** @type {(folder: string, arch: string, work: string) => void} */
function addNode(folder, arch, work) {
  const name = `node-linux-${arch}`
  npm(root, 'pack', `${name}@${node.version}`, '--pack-destination', work)
  const file = join(work, `${name}-${node.version}.tgz`)
  if (`sha512-${hashOf('sha512', file).digest('base64')}` !== node.integrity[arch])
    throw new Error(`${name}@${node.version} does not match its integrity in scripts/host-archive/node.json`)
  unpack(file, folder, ['package/bin/node', 'package/LICENSE'])
}

/** @type {(folder: string, arch: string, packageFile: string) => void} */
function addPackage(folder, arch, packageFile) {
  unpack(packageFile, folder)
  const own = new Set([...readdirSync(folder), 'node_modules'])
  // `npm ci` compares the lock with the manifests of all workspaces.
  const places = Object.keys(readJson(join(root, 'package-lock.json')).packages)
  const others = places.filter((place) => place !== '' && !place.includes('node_modules') && !shipped.includes(place))
  for (const file of ['package-lock.json', ...others.map((place) => `${place}/package.json`)])
    cpSync(join(root, file), join(folder, file))
  if (existsSync(join(root, '.npmrc'))) cpSync(join(root, '.npmrc'), join(folder, '.npmrc'))
  const workspaces = shipped.map((name) => `--workspace=./${name}`)
  npm(
    folder,
    'ci',
    '--omit=dev',
    '--no-bin-links',
    '--os=linux',
    `--cpu=${arch}`,
    '--include-workspace-root',
    ...workspaces,
  )
  const unwanted = [...readdirSync(folder).filter((name) => !own.has(name)), 'node_modules/.package-lock.json']
  const prebuilds = 'node_modules/classic-level/prebuilds'
  const platforms = readdirSync(join(folder, prebuilds))
  if (!platforms.includes(`linux-${arch}`)) throw new Error(`classic-level has no binary for linux-${arch}`)
  unwanted.push(...platforms.filter((name) => name !== `linux-${arch}`).map((name) => `${prebuilds}/${name}`))
  for (const path of unwanted) rmSync(join(folder, path), { recursive: true, force: true })
}

/** The paths of a folder and of all below it, in a fixed order. It follows no link. @type {(cwd: string, path: string) => string[]} */
const pathsOf = (cwd, path) => [
  path,
  ...readdirSync(join(cwd, path), { withFileTypes: true })
    .sort((one, other) => (one.name < other.name ? -1 : 1))
    .flatMap((entry) => (entry.isDirectory() ? pathsOf(cwd, `${path}/${entry.name}`) : `${path}/${entry.name}`)),
]

/** @type {(arch: string, folder: string) => void} */
function writeArchive(arch, folder) {
  const top = `keeper-${version}-linux-${arch}`
  const name = `${top}.tar.gz`
  const [file, draft] = [join(folder, name), join(folder, `${name}.draft`)]
  const work = mkdtempSync(join(tmpdir(), 'keeper-archive-'))
  try {
    console.error(`packing Node ${node.version} and the locked dependencies for ${arch}`)
    addNode(join(work, top, 'node'), arch, work)
    addPackage(join(work, top, 'lib'), arch, join(folder, `keeper-${version}.tgz`))
    mkdirSync(join(work, top, 'bin'))
    writeFileSync(join(work, top, 'bin/keeper'), launcherScript, { mode: 0o755 })
    const options = { cwd: work, gzip: true, portable: true, mtime, noDirRecurse: true, strict: true }
    tar.createSync(
      { ...options, file: draft },
      pathsOf(work, top).filter((path) => !neverLoaded.test(path)),
    )
    writeFileSync(`${file}.sha256`, `${hashOf('sha256', draft).digest('hex')}  ${name}\n`)
    renameSync(draft, file)
    console.log(`${name}\n${name}.sha256`)
  } finally {
    for (const path of [work, draft]) rmSync(path, { recursive: true, force: true })
  }
}

const { arch, archive, folder } = new Command('npm run package --')
  .description('Write the two npm packages, and the archive for Linux hosts with its checksum')
  .addOption(
    new Option('--arch <names...>', 'the processors of the hosts')
      .choices(architectures)
      .default([architectures.includes(process.arch) ? process.arch : architectures[0]]),
  )
  .option('--no-archive', 'write only the npm packages, and download nothing')
  .addOption(
    new Option('--folder <dir>', 'the folder that has the npm package, and gets the archive').default(root).hideHelp(),
  )
  .addHelpText('after', '\nExamples:\n  npm run package\n  npm run package -- --arch x64 arm64')
  .parse()
  .opts()

// Every user of a host must be able to read the files.
process.umask(0o022)
try {
  if (archive && process.platform === 'win32')
    console.error('no archive for hosts: Windows lacks the file modes that it needs')
  else if (archive) for (const one of arch) writeArchive(one, resolve(folder))
} catch (error) {
  console.error(`no archive for hosts: ${error.message}`)
  process.exitCode = 1
}
