/** What a suite may need beside Node and git, and how `.ci/run` gets it. */

interface Provision {
  /** Debian's packages. */
  readonly packages?: readonly string[]
  readonly usesGo?: true
  /** A shell command that downloads or builds, so that no test waits for it. */
  readonly prepare?: string
}

/** For cgo and the race detector. */
const cCompiler = ['gcc', 'libc6-dev']

const goTools = (...names: string[]): Provision => ({
  usesGo: true,
  prepare: ['go -C sdk/go build ./...', ...names.map((name) => `go -C test/go tool -n ${name} >/dev/null`)].join(
    ' && ',
  ),
})

const unshallow = 'if [ "$(git rev-parse --is-shallow-repository)" = true ]; then git fetch --unshallow; fi'

const interop = 'node --import tsx test/interop/main.ts'

/** The commands of the two suites that share the programs of `npm run interop`. */
export const interopCommands = {
  interop: `${interop} kazoo curator go-zookeeper patroni kafka kafka-sasl`,
  solrAndHbase: `${interop} solr hbase`,
} as const

const table = {
  /** Every long test file may use these. */
  basics: { packages: ['curl', 'iproute2', 'jq', 'mount', 'openssl', 'procps'] },
  actionlint: goTools('actionlint'),
  apidiff: goTools('apidiff'),
  archivers: { packages: ['bzip2', 'xz-utils', 'zip', 'zstd'] },
  balancers: { packages: ['haproxy', 'nginx-light'] },
  chromium: { packages: ['chromium'] },
  etcd: { packages: ['etcd-server'] },
  faults: { packages: ['strace'] },
  go: goTools(),
  goChecks: {
    usesGo: true,
    prepare: `${goTools('staticcheck').prepare} && CGO_ENABLED=1 go -C sdk/go build -race ./...`,
  },
  grpcTools: goTools('grpcurl', 'protoc-gen-go', 'protoc-gen-go-grpc'),
  interop: { usesGo: true, packages: ['maven'], prepare: `${interopCommands.interop} --set-up` },
  java: { packages: ['default-jdk-headless'] },
  postgres: { packages: ['postgresql'] },
  prometheus: { packages: ['prometheus'] },
  protoc: { packages: ['protobuf-compiler'] },
  python: { packages: ['python3-venv', 'python3-yaml'] },
  redis: { packages: ['redis-server'] },
  releases: { prepare: `${unshallow} && node --import tsx test/harness/build-releases.ts` },
  shellcheck: { packages: ['shellcheck'] },
  shells: { packages: ['fish', 'zsh'] },
  solrAndHbase: { packages: ['maven'], prepare: `${interopCommands.solrAndHbase} --set-up` },
  ssh: { packages: ['openssh-client'] },
  systemd: { packages: ['dbus', 'libatomic1', 'systemd'] },
  toolSets: { packages: ['busybox', 'rust-coreutils'] },
  zookeeper: { packages: ['libcurator-discovery-java', 'libcurator-recipes-java', 'python3-kazoo', 'zookeeper'] },
} satisfies Record<string, Provision>

export type Need = keyof typeof table

export interface SetUp {
  readonly packages: readonly string[]
  readonly usesGo: boolean
  readonly commands: readonly string[]
}

export function setUpFor(needs: readonly Need[]): SetUp {
  const provisions = [...new Set(needs)].map((need): Provision => table[need])
  const usesGo = provisions.some((one) => one.usesGo)
  return {
    packages: [...provisions.flatMap(({ packages = [] }) => packages), ...(usesGo ? cCompiler : [])],
    usesGo,
    commands: provisions.flatMap(({ prepare }) => prepare ?? []),
  }
}
