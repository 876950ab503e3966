import type { Artefact, Program } from '@keeper/agent'
import { loadsCode, ownFileAdvice, rangeOf, SET_BY_AGENT, sharedPathsOf } from '@keeper/agent/programs'
import { plainJson } from '@keeper/proto/wire'
import { Cron } from 'croner'
import { limits } from '../../base/limits.js'
import { isProxied } from '../../model/role.js'
import { eachTemplate, placeholdersIn, secretsOf } from '../refs/placeholders.js'
import type { SchemaFault } from '../schema/messages.js'
import { doubt } from '../text/finding.js'
import { at, type Json } from '../text/json.js'
import { deploySlips } from './deploy-slips.js'

const object = (description: string, properties: object, more?: object): object => ({
  type: 'object',
  description,
  additionalProperties: false,
  properties,
  ...more,
})

const map = (description: string, keys: string, values: object, maxProperties: number): object => ({
  type: 'object',
  description,
  propertyNames: { pattern: keys },
  additionalProperties: values,
  maxProperties,
})

const text = (description: string, pattern = '.'): object => ({
  type: 'string',
  description,
  pattern,
  maxLength: 2_048,
})

const quantity = (unit: 'ms' | 'bytes', minimum: number, description: string): object => ({
  type: 'integer',
  unit,
  minimum,
  description,
})

const argument = { type: ['string', 'number', 'boolean'], pattern: '^[^\\x00]*$', maxLength: limits.programCharsMax }

const command = (description: string): object => ({
  type: 'array',
  items: argument,
  minItems: 1,
  maxItems: 1_000,
  description,
})

/** The keys of a role file that agents and the scheduler read. */
export const deployProperties = {
  away: {
    type: ['integer', 'string'],
    minimum: 1,
    pattern: '^(?:[1-9][0-9]?|100)%$',
    description:
      'The restart budget, as a number or a share. Keeper restarts or moves no healthy process while so' +
      ' many are missing. Stopped processes count as missing. Default: 10%, at least 1.',
  },
  deploy: object(
    'How agents run the role. A change of `command`, `artefact`, `env`, `ports`, `user`, `data`, ' +
      '`limits` or `stacks` restarts the processes by a rollout. Other keys need no restart. If you ' +
      'remove `deploy`, the change waits for approval; the processes then run on, and are not started ' +
      'again.',
    {
      count: {
        type: 'integer',
        minimum: 0,
        maximum: limits.deployCountMax,
        description:
          'The number of instances: `room-0`, `room-1` and so on. A smaller count waits for approval, and ' +
          'then stops the highest. Default: 1.',
      },
      command: command(
        'The program and its arguments; no shell reads them. The agent fills in `{instance}`, ' +
          '`{ports.NAME}` and `{data}`, also in `init`, `env`, `render`, `check` and `verify`.',
      ),
      init: command('A command that fills a new `{data}` before the first start, such as `initdb`. It succeeds once.'),
      artefact: object(
        'The files of the program. The command runs in a copy of them, or else in the agent’s first ' +
          '`--allow-dir`.',
        {
          from: text(
            'A file, folder or archive below an `--allow-dir`, or an https URL.',
            '^(?:https://.|(?!\\w+://).)',
          ),
          sha256: text('The SHA-256 sum of the file. A URL needs it.', '^[0-9a-fA-F]{64}$'),
          login: text('For a URL: `USER:PASSWORD` or a bearer token. It must name a secret.'),
        },
        {
          required: ['from'],
          // An https URL needs `sha256`.
          if: { properties: { from: { type: 'string', pattern: '^(?!https:)' } } },
          else: { required: ['sha256'] },
        },
      ),
      user: text(
        'The Unix user, with only its primary group. The agent must allow it. Default: the agent’s only ' +
          '`--allow-user`.',
      ),
      data: {
        type: 'boolean',
        description: 'Each instance gets a lasting folder, `{data}`, and stays on its host. Default: false.',
      },
      place: object('Where the processes run.', {
        hosts: map(
          'Labels that a host must have. The label `host` is its name. Default: any host.',
          '.',
          { type: ['string', 'number', 'boolean'] },
          limits.labelsMax,
        ),
        apart: {
          type: 'array',
          items: { type: 'string' },
          maxItems: 8,
          description: 'Labels to spread the instances over, in this order. Default: [zone, host].',
        },
        hostLost: quantity(
          'ms',
          1_000,
          'How long a host may be silent before its processes are replaced. Default: 10m.',
        ),
      }),
      env: map(
        'Environment variables. A value may name secrets, as in a config; a rotation then restarts the processes. ' +
          '`LD_*` and `NODE_OPTIONS` are refused, and so are the identity and the connection that the agent sets, such as `KEEPER_ENDPOINTS`.',
        '^[A-Za-z_]\\w*$',
        argument,
        500,
      ),
      ports: map(
        'Named ports, as `{ http: 9000-9099 }`. Each process gets a free port of the range, also in ' +
          '`KEEPER_PORT_HTTP`. A restart waits up to 65 s for its old port.',
        '^[a-z]\\w{0,31}$',
        { type: ['integer', 'string'], minimum: 1, maximum: 65_535, pattern: '^[1-9]\\d{0,4}(?:-[1-9]\\d{0,4})?$' },
        16,
      ),
      up: text(
        'The health check, every 5 s on loopback or the agent’s address. `http/healthz` must answer with 2xx on the ' +
          'port named `http`; `http` alone must accept a connection.',
        '^[a-z]\\w*(?:/[!-~]*)?$',
      ),
      render: map(
        "Configs to keep as files, as `{ push/gate: 'gate-{instance}.json' }`. `NAME#/pointer` writes a part of a config. " +
          'No two instances on a host share a file.',
        '/',
        text('The file. Its extension chooses the format.'),
        100,
      ),
      signal: text(
        'The signal after a rendered file has changed, usually HUP, USR1 or USR2. TERM, INT and QUIT ' +
          'ignore the restart budget, so use `onChange: restart` instead.',
        '^(?:SIG)?(?:HUP|USR1|USR2|INT|TERM|QUIT|WINCH)$',
      ),
      stopSignal: text(
        'The signal that stops the program: TERM, INT, QUIT, HUP, USR1, USR2 or WINCH. Default: TERM.',
        '^(?:SIG)?(?:TERM|INT|QUIT|HUP|USR1|USR2|WINCH)$',
      ),
      onChange: {
        type: 'string',
        enum: ['restart', 'signal', 'reread'],
        description:
          'How the program takes a changed file. `reread` says that it watches the file itself. Default: ' +
          '`signal`, if that key is set. For a program with the SDK, `restart` means the same as at the top level.',
      },
      check: command('A command that must accept each new file, which it gets as `{file}`. No shell reads it.'),
      verify: command('A command that succeeds once the program runs its changed files. It is repeated for 20 s.'),
      metrics: text(
        'Where a program without the SDK serves the metrics of `errors` and `expect`, as `http/actuator/prometheus`. ' +
          'Default: `/metrics` on the port named `metrics`, or else on that of `up`.',
        '^[a-z]\\w*(?:/[!-~]*)?$',
      ),
      pprof: text(
        'Where a Go program without the SDK serves net/http/pprof: the name of a port, or a URL on loopback.',
      ),
      version: {
        type: ['string', 'number'],
        maxLength: 100,
        description:
          'The version that `keeper ps` and `history` show. A process takes it at its next start. Default: ' +
          'the artefact’s file name.',
      },
      restartAfter: quantity(
        'ms',
        1_000,
        'How long a process may be unhealthy before it is restarted. Default: never.',
      ),
      stacks: {
        type: 'boolean',
        description: 'Lets `keeper profile --stack` read a hung Node process. This costs a thread. Default: false.',
      },
      limits: object('Limits for each process.', {
        memory: quantity(
          'bytes',
          1_000_000,
          'The agent kills a process that has more resident memory, with its descendants. File cache does not count.',
        ),
        openFiles: {
          type: 'integer',
          minimum: 16,
          description: 'It cannot exceed the agent’s own limit. Default: the agent’s.',
        },
      }),
      logs: object('The rotation of each process’s log.', {
        size: quantity('bytes', 1_000, 'The size at which the log rotates. Default: 64MiB.'),
        keep: { type: 'integer', minimum: 1, maximum: 100, description: 'How many older files stay. Default: 5.' },
      }),
      at: text('A cron expression of five fields, which makes the role a job.', '^\\S+(?: +\\S+){4}$'),
      timeZone: text('The time zone of `at`. A time that a clock change repeats or skips fires once. Default: UTC.'),
      timeout: quantity(
        'ms',
        1_000,
        'How long an attempt of a job may run. It is then stopped, and has failed. Default: none.',
      ),
      retries: {
        type: 'integer',
        minimum: 0,
        maximum: limits.jobRetriesMax,
        description:
          'How many attempts may follow a failed one, with a backoff of 0.5 to 60 s, until the next firing. Default: 0.',
      },
    },
    { required: ['command'] },
  ),
}

/** Checks the rules of `deploy` that the schema cannot express. The value has passed the schema. */
export function deployFaults(name: string, value: Json): SchemaFault[] {
  const deploy = name.startsWith('_keeper/roles/') ? at(value, '/deploy') : undefined
  if (!deploy) return []
  const faults: SchemaFault[] = []
  const faultAt = (pointer: string, message: string): SchemaFault => {
    return { rule: 'role/deploy', pointer: `/deploy${pointer}`, message, schemaPointer: '', isContainer: !pointer }
  }
  const refuse = (pointer: string, message: string): void => void faults.push(faultAt(pointer, message))
  const program = deploy as Partial<Program> & { at?: string; timeZone?: string }
  const { env = {}, ports = {}, up, metrics, pprof, at: cron, timeZone = 'UTC' } = program
  if (name.split('/').length !== 4) refuse('', 'a role with deploy lies at _keeper/roles/CLUSTER/ROLE')
  else if (name.startsWith('_keeper/roles/_')) refuse('', 'agents do not run Keeper’s own roles')
  if (plainJson(deploy).length > limits.programCharsMax)
    refuse('', `deploy has more than ${limits.programCharsMax} characters`)
  for (const pointer of secretsOf([deploy]).flatMap(({ pointers }) => pointers))
    if (pointer === '/artefact/from') refuse(pointer, 'a secret is not allowed in the URL: name it in artefact.login')
    else if (pointer !== '/artefact/login' && !pointer.startsWith('/env/'))
      refuse(pointer, 'a secret is not allowed here: put it into deploy.env, or into a config that the process reads')
  for (const variable of Object.keys(env))
    if (loadsCode(variable))
      refuse(
        `/env/${variable}`,
        `${variable} can load other code, so an agent does not set it: put it into a start script`,
      )
    else if (SET_BY_AGENT.some((one) => one === variable))
      refuse(`/env/${variable}`, `the agent sets ${variable} itself: remove it`)
  for (const [key, message] of loginFaults(program.artefact)) refuse(`/artefact/${key}`, message)
  for (const fault of deploySlips(program).map((slip) => faultAt(...slip)))
    faults.push({ ...fault, ...doubt('slip', fault) })
  eachTemplate(deploy, (text, pointer) => {
    if (placeholdersIn(text).some(({ kind }) => kind === 'process'))
      refuse(pointer, 'in deploy, write {data}, {instance} or {ports.NAME}')
  })
  for (const [port, range] of Object.entries(ports)) {
    const [first, last] = rangeOf(range)
    if (first > last || last > 65_535) refuse(`/ports/${port}`, `expected a rising range up to 65535, got ${range}`)
  }
  for (const [key, port] of [
    ['up', up?.split('/')[0]],
    ['metrics', metrics?.split('/')[0]],
    // A `pprof` with a colon is a URL. Otherwise it names a port.
    ['pprof', pprof?.includes(':') ? undefined : pprof],
  ])
    if (port !== undefined && !Object.hasOwn(ports, port)) refuse(`/${key}`, `deploy.ports has no port named ${port}`)
  if (metrics && !isProxied(program))
    refuse('/metrics', `an agent reads the metrics only of a program that it checks: add up: ${metrics.split('/')[0]}`)
  for (const [pointer, message] of fileFaults(program)) refuse(pointer, message)
  const [shared] = sharedPathsOf(program)
  if (shared && Number(at(deploy, '/count')) > 1 && at(deploy, '/place/hosts/host') !== undefined)
    refuse('/render', `all instances are on one host, and would share ${shared}: ${ownFileAdvice(shared)}`)
  if (cron && Number(at(value, '/slots')) < Number(at(deploy, '/count')))
    refuse(
      '/count',
      `a job has no standby, so each instance would do the work: write count: ${at(value, '/slots')}. It moves if its host is lost`,
    )
  for (const key of ['timeout', 'retries'])
    if (!cron && at(deploy, `/${key}`) !== undefined) refuse(`/${key}`, `${key} is about a job: add deploy.at`)
  try {
    if (cron && !new Cron(cron, { mode: '5-part', timezone: timeZone }).nextRun(new Date(0)))
      refuse('/at', 'it never fires')
  } catch (thrown) {
    refuse('/at', (thrown as Error).message.replace(/^Cron\w+: /, ''))
  }
  return faults
}

function* loginFaults({ from = '', login }: Partial<Artefact> = {}): Iterable<[key: string, message: string]> {
  const example = 'login: USER:\u0024{secret:NAME}'
  if (login !== undefined && !from.startsWith('https://')) yield ['login', 'a login is for an https URL']
  else if (login !== undefined && secretsOf([login]).length === 0)
    yield ['login', `all readers of the role would see this login: store it by keeper secret put, and write ${example}`]
  if (/^https:\/\/[^/]*@/.test(from))
    yield ['from', `all readers of the role would see the login in this URL: remove it, and write ${example}`]
}

/** Finds contradictory or incomplete settings for rendered files and data. Yields the pointer and the message. */
function* fileFaults(program: Partial<Program>): Iterable<[string, string]> {
  const { render = {}, signal, onChange, check, verify, init, data } = program
  const files = Object.values(render)
  for (const [key, given] of Object.entries({ onChange: onChange !== 'restart' && onChange, check, verify }))
    if (given && files.length === 0) yield [`/${key}`, `${key} is about rendered files: add deploy.render`]
  const twice = files.find((file, index) => files.indexOf(file) !== index)
  if (twice) yield ['/render', `two configs are rendered to ${twice}: give each a file of its own`]
  if (verify && onChange === 'restart') yield ['/verify', 'a restart needs no verify: remove one of the two']
  if (init && !data) yield ['/init', 'init runs once for each data folder: add deploy.data: true']
  if (onChange === 'signal' && !signal) yield ['/onChange', 'name the signal: add deploy.signal, such as HUP']
  if (onChange && onChange !== 'signal' && signal)
    yield ['/signal', `onChange: ${onChange} sends no signal: remove one of the two`]
  for (const what of Object.keys(render).filter((one) => /^[^#]*#[^/]/.test(one)))
    yield ['/render', `expected NAME or NAME#/pointer, got ${what}`]
}
