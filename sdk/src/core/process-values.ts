/** Fills in `${ref:process#/…}`: the values that only the host knows, such as a port that the agent has picked. */

import { KeeperClientError } from '../errors.js'
import type { ConfigVersion } from './config-version.js'
import { parseChecked } from './values.js'

/** Returns a version whose `value` is the one for this process. Its bytes stay as the keeper sent them. */
export type Fill = (version: ConfigVersion) => ConfigVersion

/** A keeper escapes the `$` of such a text inside a secret, so a search of the JSON text never finds it there. */
const OPENING = '\u0024{ref:process#'
const OPENING_BYTES = Buffer.from(OPENING)
const placeholder = /\$\{ref:process#\/(instance|address|data|ports\/\w+)\}/g
const textVariables: Readonly<Record<string, string>> = { address: 'KEEPER_ADDRESS', data: 'KEEPER_DATA_DIR' }
/** A JSON string, and the colon that makes it a key. */
const jsonString = /("[^"\\]*(?:\\.[^"\\]*)*")(:?)/g

/** Takes the values from the process's name and the variables that an agent sets. */
export function processValues(instance: string, env: NodeJS.ProcessEnv): Fill {
  const lookUp = (config: string, text: string, what: string): string | number => {
    if (what === 'instance') return instance
    const variable = textVariables[what] ?? `KEEPER_PORT_${what.slice('ports/'.length).toUpperCase()}`
    const value = env[variable] ?? ''
    const isText = what in textVariables
    if (isText ? value !== '' : /^\d{1,5}$/.test(value)) return isText ? value : Number(value)
    throw new KeeperClientError('E_REJECTED', `${config}: ${text}: name it in the role’s deploy, or set ${variable}`)
  }
  const filled = (config: string, json: string): string => {
    const [first] = json.matchAll(placeholder)
    // A placeholder that is the whole string keeps the type of its value, so a port is a number.
    if (first && json === `"${first[0]}"`) return JSON.stringify(lookUp(config, first[0], first[1] ?? ''))
    return json.replace(placeholder, (text, what) => JSON.stringify(String(lookUp(config, text, what))).slice(1, -1))
  }
  return (version) => {
    if (!version.bytes.includes(OPENING_BYTES)) return version
    const fillString = (all: string, json: string, colon: string): string =>
      colon === '' && json.includes(OPENING) ? filled(version.name, json) : all
    return { ...version, value: parseChecked(Buffer.from(version.bytes.toString().replace(jsonString, fillString))) }
  }
}
