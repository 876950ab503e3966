/** The config directory of one team, as people write it. */

const VALUES = 25
const CONFIGS_IN_A_FOLDER = 50
/** One config in so many has each of these. */
const every = { zoneOverlay: 3, overlayList: 10, reference: 2 } as const

type Files = Record<string, string>

interface Setting {
  readonly key: string
  readonly written: string
  readonly rule: object
}

/** Every key and bound depends on the config, so that no two schemas are alike. */
function settingOf(config: number, at: number): Setting {
  const size = config * VALUES + at + 1
  const kinds: readonly Setting[] = [
    { key: 'max', written: `${size}`, rule: { type: 'integer', minimum: 0, maximum: 1_000_000 + size } },
    { key: 'timeout', written: `${at + 1}s`, rule: { type: 'integer', unit: 'ms', minimum: 1, default: size } },
    { key: 'host', written: `host-${size}.example.com`, rule: { type: 'string', pattern: '^[a-z0-9.-]+$' } },
    { key: 'mode', written: 'fast', rule: { enum: ['fast', 'safe', `mode${size}`] } },
    { key: 'tags', written: `[a${size}, b]`, rule: { type: 'array', items: { type: 'string' }, maxItems: size + 2 } },
  ]
  const { key, written, rule } = kinds[at % kinds.length] as Setting
  return { key: `${key}${at === 0 ? '' : size}`, written, rule: { ...rule, description: `The ${key} of part ${at}.` } }
}

const pathOf = (team: string, config: number): string =>
  `${team}/service${Math.floor(config / CONFIGS_IN_A_FOLDER)}/part${config}`

/** The base file of a config. `edit` changes one of its values. */
export function baseFile(team: string, config: number, edit = 0): Files {
  const lines = Array.from({ length: VALUES }, (_, at) => {
    const { key, written } = settingOf(config, at)
    return `${key}: ${at === 0 ? config + edit : written}\n`
  })
  const redis = config % every.reference === 0 ? '${ref:_shared/redis#/addr}' : 'localhost:6379'
  return { [`${pathOf(team, config)}.yaml`]: `${lines.join('')}redis: ${redis}\n` }
}

/** The file that every other config references. */
export const sharedFile = (edit = 0): Files => ({ '_shared/redis.yaml': `addr: 10.0.0.5:${6_379 + edit}\npool: 16\n` })

function filesOfConfig(team: string, config: number): Files {
  const path = pathOf(team, config)
  const settings = Array.from({ length: VALUES }, (_, at) => settingOf(config, at))
  const properties = { ...Object.fromEntries(settings.map(({ key, rule }) => [key, rule])), redis: { type: 'string' } }
  const schema = { title: path, type: 'object', properties, required: ['max'], additionalProperties: false }
  const list = '- when: { track: canary }\n  set: { max: 5 }\n- when: { zone: [sh, gz] }\n  set: { max: 7 }\n'
  return {
    ...baseFile(team, config),
    [`${path}.schema.json`]: JSON.stringify(schema, null, 2),
    ...(config % every.zoneOverlay === 0 && { [`${path}@zone=bj.yaml`]: 'max: 3\n' }),
    ...(config % every.overlayList === 0 && { [`${path}.overlays.yaml`]: list }),
  }
}

/** So many configs with their own schemas, a shared file, and a load balancer's list of instances. */
export const directoryOf = (team: string, configs: number): Files =>
  Object.assign(
    sharedFile(),
    { [`${team}/balancer.yaml`]: `text: "{{#instances ${team}/service0}}server {{name}};{{/instances}}"\n` },
    ...Array.from({ length: configs }, (_, config) => filesOfConfig(team, config)),
  )
