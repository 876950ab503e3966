/** Installs the pinned clients into a cache folder, with pip, Maven and Go. */

import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { mkdir, rm, writeFile } from 'node:fs/promises'
import { hostname } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Argv } from './program.js'

const cache = join(import.meta.dirname, '../../node_modules/.cache/keeper-interop')

export const source = (path: string): string => join(import.meta.dirname, path)

/** Runs a tool and gives its output. `needs` names what the user must install for it. */
async function tool(needs: string, [program, ...args]: Argv): Promise<string> {
  try {
    return (await promisify(execFile)(program, args)).stdout.trim()
  } catch (error) {
    const { code, message, stdout } = error as { code: unknown; message: string; stdout: string }
    if (code === 'ENOENT') throw new Error(`${program} is missing. Install ${needs}.`)
    throw new Error(`${message}${stdout}\nThis step needs ${needs}.`)
  }
}

/** Gives the cache's folder `name`. Fills it anew if a file of `inputs` has changed, or the last attempt did not finish. */
async function cached(name: string, inputs: string[], fill: (folder: string) => Promise<unknown>): Promise<string> {
  const hash = createHash('sha256')
  for (const input of inputs) hash.update(readFileSync(input))
  const folder = join(cache, name)
  const stamp = join(folder, `done-${hash.digest('hex')}`)
  if (existsSync(stamp)) return folder
  console.log(`  installing ${name}`)
  await rm(folder, { recursive: true, force: true })
  await mkdir(folder, { recursive: true })
  await fill(folder)
  await writeFile(stamp, '')
  return folder
}

/** Gives a virtual environment with these packages. */
export function pythonWith(...packages: string[]): Promise<string> {
  const needs = 'Python 3.11 or later with venv (Debian: python3-venv)'
  // Every user can run the system's Python. One in root's home would not do for Patroni.
  const python = existsSync('/usr/bin/python3') ? '/usr/bin/python3' : 'python3'
  const pins = source('python/constraints.txt')
  return cached(packages.join('+'), [pins], async (folder) => {
    await tool(needs, [python, '-m', 'venv', folder])
    await tool(needs, [join(folder, 'bin/python'), '-m', 'pip', 'install', '--quiet', '-c', pins, ...packages])
  })
}

/** Gives a `java` command with the jars of a profile of pom.xml, and with these classes of `java/`. */
export async function javaWith(profile: string, ...classes: string[]): Promise<Argv> {
  const jdk = 'a JDK (Debian: default-jdk-headless)'
  await tool(jdk, ['java', '-version'])
  const pom = source('java/pom.xml')
  const maven = ['mvn', '-B', '-q', '-f', pom, '-P', profile, 'dependency:copy-dependencies'] as const
  const jars = await cached(`${profile}-jars`, [pom], (folder) =>
    tool('Maven (Debian: maven)', [...maven, `-DoutputDirectory=${folder}`]),
  )
  const files = classes.map((name) => source(`java/${name}.java`))
  const compiled = await cached(`${profile}-classes`, [pom, ...files], (folder) =>
    tool(jdk, ['javac', '-cp', `${jars}/*`, '-d', folder, ...files]),
  )
  // These short runs gain nothing from the optimising compiler. A killed JVM would leave its perf data file.
  return ['java', '-Xmx512m', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData', '-cp', `${compiled}:${jars}/*`]
}

/** Gives a `java` command whose temporary files go to `folder`. It takes this host for loopback, and asks no DNS server. */
export async function confined(java: Argv, folder: string): Promise<Argv> {
  const hosts = join(folder, 'hosts')
  await writeFile(hosts, `127.0.0.1 localhost ${hostname()}\n`)
  return [...java, `-Djdk.net.hosts.file=${hosts}`, `-Djava.io.tmpdir=${folder}`]
}

/** Gives the program that is built from `go/`. */
export async function goClient(): Promise<string> {
  const folder = await cached('go-zookeeper', ['go/go.mod', 'go/main.go'].map(source), (to) =>
    tool('Go 1.27 or later', ['go', '-C', source('go'), 'build', '-buildvcs=false', '-o', join(to, 'client')]),
  )
  return join(folder, 'client')
}

/** Gives the folder of PostgreSQL's server programs. Debian keeps them off the PATH. */
export function postgresFolder(): string {
  const debian = '/usr/lib/postgresql'
  const versions = existsSync(debian) ? readdirSync(debian).sort((a, b) => Number(b) - Number(a)) : []
  const folders = [...(process.env.PATH ?? '').split(':'), ...versions.map((version) => join(debian, version, 'bin'))]
  const found = folders.find((folder) =>
    ['initdb', 'pg_isready', 'psql'].every((name) => existsSync(join(folder, name))),
  )
  if (!found)
    throw new Error(
      "PostgreSQL's server is missing. Install it (Debian: postgresql), or put its bin folder on the PATH.",
    )
  return found
}
