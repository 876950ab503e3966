/**
 * Compiles configs for @keeper/sdk/testing, which has no compiler. The arguments are a config directory and the labels
 * of a process as JSON. It prints the values that the process gets, the configs that the process may not read, and
 * Keeper's own configs, such as role files. If the files do not compile, it prints their errors and fails.
 */

import { exactJson, parseExact } from '@keeper/proto/wire'
import { decodeText } from '../../base/codec.js'
import { asKeeperError, ExitCode } from '../../base/errors.js'
import { inAudience, variantFor } from '../../model/audience.js'
import { compileDirectory } from '../files/compiled.js'
import { diagnosticLine } from '../output/published.js'

async function configsFor(directory: string, labels: Readonly<Record<string, string>>): Promise<object> {
  const { compiled } = await compileDirectory(directory, labels.env === undefined ? undefined : { env: labels.env })
  const errors = compiled.diagnostics.filter(({ severity }) => severity === 'error')
  if (!compiled.ok) throw new Error(errors.map((one) => diagnosticLine(one)).join('\n'))
  const values: [string, unknown][] = []
  const refused: string[] = []
  const own: [string, unknown][] = []
  for (const config of compiled.configs) {
    const bytes = compiled.blobs.get(variantFor(config, labels)?.hash ?? '')
    if (bytes && inAudience(config.audience, labels)) values.push([config.name, parseExact(decodeText(bytes))])
    else refused.push(config.name)
    if (bytes && config.name.startsWith('_keeper/')) own.push([config.name, parseExact(decodeText(bytes))])
  }
  return { values, refused, own }
}

const [directory = '', labels = '{}'] = process.argv.slice(2)
try {
  process.stdout.write(exactJson(await configsFor(directory, JSON.parse(labels))))
} catch (thrown) {
  process.stderr.write(asKeeperError(thrown).message)
  process.exitCode = ExitCode.invalidConfig
}
