/** An agent downloads an archive over https, checks it, unpacks it and syncs it to the disk. */

import { randomBytes } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { ArtefactServer, sumOf } from '../../harness/artefact-server.js'
import { TestAuthority } from '../../harness/certificates.js'
import { until } from '../../harness/keeper-process.js'
import { writeTree } from '../../harness/tree.js'
import { type Chore, cpuMsOf, type Figure, publish, settledAgent, timedShell } from './timing.js'

const fileCounts = { small: 500, large: 5_000 } as const
const FILE_BYTES = 10_000

const formats = [
  { name: 'tar', file: 'app.tar.gz', pack: 'tar -cf - . | gzip -1 > ../app.tar.gz', unpack: 'tar -xzf' },
  { name: 'zip', file: 'app.zip', pack: 'zip -qr1 ../app.zip .', unpack: 'unzip -q' },
] as const

/** It shrinks to a quarter, as code does. */
const sourceText = (): string =>
  randomBytes(FILE_BYTES / 10)
    .toString('hex')
    .replace(/.{8}/g, (word) => `export const v${word} = use(options.x)\n`)

export const artefacts: Chore = async (site, size) => {
  const count = fileCounts[size]
  const paths = Array.from({ length: count }, (_, at) => `module-${Math.floor(at / 10)}/${at}.js`)
  await writeTree(join(site.folder, 'build'), Object.fromEntries(paths.map((path) => [path, sourceText()])))
  const authority = new TestAuthority(site.folder, 'ca')
  const server = await ArtefactServer.listen(authority)
  const figures: Figure[] = []
  try {
    const agent = [await settledAgent(site, { NODE_EXTRA_CA_CERTS: authority.ca, https_proxy: '', HTTPS_PROXY: '' })]
    for (const { name, file, pack, unpack } of formats) {
      await timedShell(site, `cd build; ${pack}; sync -f .`)
      const archive = await readFile(join(site.folder, file))
      const artefact = { from: server.serve(`/${file}`, (answer) => answer.end(archive)), sha256: sumOf(archive) }
      const beganCpuMs = cpuMsOf(agent)
      await publish(site, { [name]: { deploy: { command: ['sleep', 600], artefact } } })
      const beganMs = performance.now()
      await until('the process', () => site.said.includes(`${name}-0: started pid`))
      const times = { wallMs: performance.now() - beganMs, cpuMs: cpuMsOf(agent) - beganCpuMs }
      const curl = `curl -sf --noproxy '*' --cacert ${authority.ca} -O ${artefact.from}`
      const floor = await timedShell(site, `mkdir ${name}; cd ${name}; ${curl}; sha256sum *; ${unpack} *; sync -f .`)
      figures.push({ name, what: `${file}, ${count} files of 10 KB, until its process runs`, ...times, floor })
    }
  } finally {
    server.close()
  }
  return figures
}
