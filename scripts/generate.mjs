// Writes what is generated from the .proto files into proto/src/gen: the descriptors, the types, and the
// codecs. It needs protoc. With --check it writes nothing and fails when what stands there is stale.
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import protobuf from 'protobufjs'
import descriptors from 'protobufjs/ext/descriptor/index.js'
import { codecsOf } from './write-codecs.mjs'
import { methodsOf } from './write-methods.mjs'
import { plainOf } from './write-plain.mjs'

const files = [
  'keeper/v1/kv.proto',
  'keeper/v1/life.proto',
  'keeper/v1/calls.proto',
  'keeper/v1/agent.proto',
  'keeper/v1/session.proto',
  'keeper/v1/admin.proto',
  'keeper/v1/changes.proto',
  'keeper/v1/rollout.proto',
  'keeper/v1/secrets.proto',
  'keeper/v1/access.proto',
  'keeper/v1/control.proto',
  'keeper/v1/deploy.proto',
  'keeper/v1/stacks.proto',
  'keeper/v1/operations.proto',
  'keeper/v1/problems.proto',
  'keeper/v1/telemetry.proto',
  'keeper/v1/zookeeper.proto',
  'grpc/health/v1/health.proto',
]
const target = 'proto/src/gen'
const header = '// Generated from the .proto files by `npm run generate`.\n'

/**
 * Reflection serves the descriptors of protoc, because other gRPC tools refuse those of protobuf.js.
 * @param {string} out
 */
function writeFileDescriptors(out) {
  const set = join(out, 'descriptors.binpb')
  execFileSync('protoc', ['--proto_path=proto', `--descriptor_set_out=${set}`, ...files], { stdio: 'inherit' })
  const lines = descriptors.FileDescriptorSet.decode(readFileSync(set)).file.map(
    (file) => `  // ${file.name}\n  '${descriptors.FileDescriptorProto.encode(file).finish().toString('base64')}',\n`,
  )
  rmSync(set)
  writeFileSync(
    join(out, 'file-descriptors.ts'),
    `${header}/** The FileDescriptorProto of each file, in base64. */\nexport const fileDescriptors: readonly string[] = [\n${lines.join('')}]\n`,
  )
}

function generate(out) {
  const root = new protobuf.Root()
  root.resolvePath = (_origin, path) => (path.startsWith('proto/') ? path : join('proto', path))
  root.loadSync(files, { keepCase: false, alternateCommentMode: true, preferTrailingComment: true }).resolveAll()
  // No types: the loader reads a plain object.
  const json = JSON.stringify(root.toJSON(), null, 1)
  execFileSync(
    process.execPath,
    [
      'node_modules/@grpc/proto-loader/build/bin/proto-loader-gen-types.js',
      ...files,
      '--longs=String',
      '--enums=String',
      '--defaults',
      '--oneofs',
      '--grpcLib=@grpc/grpc-js',
      '--importFileExtension=.js',
      '--targetFileExtension=.ts',
      `--outDir=${out}`,
      '--includeDirs=proto',
    ],
    { stdio: ['ignore', 'ignore', 'inherit'] },
  )
  // These indexes of files without a service do not compile, and nothing imports them.
  for (const name of ['kv', 'life', 'calls', 'agent']) rmSync(join(out, `${name}.ts`))
  const messages = readdirSync(join(out, 'keeper/v1')).sort()
  writeFileSync(
    join(out, 'messages.ts'),
    messages.map((file) => `export type * from './keeper/v1/${file.replace(/\.ts$/, '.js')}'\n`).join(''),
  )
  writeFileSync(join(out, 'methods.ts'), header + methodsOf(root))
  writeFileSync(join(out, 'descriptor.ts'), `${header}export const descriptor: object = ${json}\n`)
  for (const [name, text] of Object.entries(codecsOf(root))) writeFileSync(join(out, name), text)
  writeFileSync(join(out, 'plain.ts'), plainOf(root))
  writeFileDescriptors(out)
}

const contents = (folder) =>
  Object.fromEntries(
    readdirSync(folder, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map((entry) => join(entry.parentPath, entry.name))
      .sort()
      .map((file) => [file.slice(folder.length), readFileSync(file, 'utf8')]),
  )

if (spawnSync('protoc', ['--version']).error) {
  console.error('protoc is not on the PATH: install it (Debian: protobuf-compiler, Homebrew: protobuf)')
  process.exitCode = 1
} else if (process.argv.includes('--check')) {
  const out = mkdtempSync(join(tmpdir(), 'keeper-generate-'))
  try {
    generate(out)
    if (JSON.stringify(contents(out)) !== JSON.stringify(contents(target))) {
      console.error(`${target} is stale: run \`npm run generate\` and commit what it writes`)
      process.exitCode = 1
    }
  } finally {
    rmSync(out, { recursive: true, force: true })
  }
} else {
  rmSync(target, { recursive: true, force: true })
  generate(target)
}
