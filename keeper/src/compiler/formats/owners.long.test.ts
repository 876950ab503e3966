/** Files as their programs have them go through the compiler and the renderer. Their own parsers then read both. */

import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { through } from '../testing/through.js'

interface Owner {
  /** A command that succeeds if the program is installed. */
  readonly probe: readonly string[]
  /** The values that the program reads from the file. */
  read(file: string, folder: string): unknown
}

const run = (command: string, args: string[], options = {}) =>
  execFileSync(command, args, { encoding: 'utf8', ...options })
const succeeds = ([command, ...args]: readonly string[]) => spawnSync(command, args).status === 0
const linesIn = (text: string) => text.trim().split('\n')

function python(module: string, expression: string): Owner {
  const command = ['/usr/bin/python3'].find((one) => succeeds([one, '-c', `import ${module}`])) ?? 'python3'
  const program = `import json, sys, ${module}\nfile = open(sys.argv[1], encoding='utf8', newline='')\nprint(json.dumps(${expression}))`
  return { probe: [command, '-c', `import ${module}`], read: (file) => JSON.parse(run(command, ['-c', program, file])) }
}

const git: Owner = {
  probe: ['git', '--version'],
  read: (file) => linesIn(run('git', ['config', '-f', file, '-l'])).sort(),
}
const ssh: Owner = {
  probe: ['ssh', '-V'],
  read: (file) => ['build', 'db-1', 'other'].map((host) => run('ssh', ['-T', '-G', '-F', file, host])),
}
const shell: Owner = {
  probe: ['sh', '-c', ':'],
  read: (file) => linesIn(run('sh', ['-ac', '. "$0"; env', file], { env: {} })).sort(),
}
const java: Owner = {
  probe: ['javac', '-version'],
  read: (file) =>
    JSON.parse(
      run('java', [join(import.meta.dirname, '../testing/ReadProperties.java')], {
        input: readFileSync(file, 'base64'),
      }),
    ),
}
const redis: Owner = {
  probe: ['redis-cli', '--version'],
  async read(file, cwd) {
    const server = spawn('redis-server', [file], { cwd, stdio: 'ignore' })
    const ended = once(server, 'close')
    const ask = () =>
      spawnSync('redis-cli', ['-s', 'redis.sock', 'config', 'get', '*'], { cwd, encoding: 'utf8' }).stdout
    try {
      await expect.poll(ask, { timeout: 10_000 }).toContain('maxmemory')
      return ask()
        .match(/.*\n.*\n/g)
        ?.sort()
    } finally {
      server.kill()
      await ended
    }
  },
}

const cases: [name: string, format: string, owner: Owner, text: string][] = [
  [
    'tox.ini',
    'ini',
    python('configparser', '(lambda p: p.read_file(file) or {s: dict(p[s]) for s in p})(configparser.ConfigParser())'),
    '[DEFAULT]\r\nhome: /srv/房\r\n\r\n# Tests\r\n[testenv:py3.11]\r\ndeps =\r\n    pytest>=7\r\n\r\n    mock==5\r\nlog = %(home)s/a.log\r\ncolor = #fff\r\nempty =\r\nquoted = "a"\r\nnote = a ; b\r\n[flake8]\r\n',
  ],
  [
    'gitconfig',
    'ini',
    git,
    '[user]\n\tname = Build Bot\n[remote "origin"]\n\turl = ssh://git@127.0.0.1/a.git\n\tfetch = +refs/heads/*:refs/remotes/origin/*\n[url "https://a.test/"]\n\tinsteadOf = a:\n[alias]\n\thash = "a#b"\n\tboth = "!git fetch ; git status"\n',
  ],
  [
    'redis.conf',
    'conf',
    redis,
    'port 0\nunixsocket redis.sock\n# Memory\nmaxmemory 64mb\nsave 900 1\nsave 300 10\nlogfile ""\nappendonly no\nproc-title-template "{title} {port}"\nclient-output-buffer-limit normal 0 0 0\nclient-output-buffer-limit pubsub 8mb 2mb 30\n',
  ],
  [
    'ssh_config',
    'conf',
    ssh,
    'ServerAliveInterval 30\n\nHost build\n  User ci\n  IdentityFile /k/b\n  IdentityFile /k/a\nHost db-*\n  Port 2222\nHost d*\n  Port 2\nHost *\n  User nobody\n  Port 22\n',
  ],
  [
    'app.env',
    'env',
    shell,
    `# Service\nURL="postgres://a:b@db/x?ssl=1&y=2"\nGREETING='a $b'\nQUOTE="it's \\"x\\""\nEMPTY=\nPORT=80 # web\n`,
  ],
  [
    'app.properties',
    'properties',
    java,
    '# Service\nserver.port : 80\nhosts[0]=a\npath=C:\\\\x\nname=\\u623f\nlist=a,\\\n  b\nkey\\ two value\n',
  ],
  [
    'rates.csv',
    'csv',
    python('csv', 'list(csv.DictReader(file))'),
    'zone,name,note\r\nbj,"a, b","say ""x""\nagain"\r\nsh, 房 ,\r\n',
  ],
  ['rates.tsv', 'csv', python('csv', "list(csv.reader(file, delimiter='\\t'))"), 'zone\tname\nbj\ta, b\nsh\t\n'],
  [
    'app.conf',
    'toml',
    python('tomllib', 'tomllib.loads(file.read())'),
    `title = 'C:\\x'\nsize = 1_000\n[db]\nports = [1, 2]\n"a.b" = { c = 0.5 }\n[[inputs]]\nname = """\na\nb"""\n[[inputs]]\n`,
  ],
  [
    'app.yml',
    'yaml',
    python('yaml', 'yaml.safe_load(file)'),
    'base: &base {mode: "on", retries: 3}\nweb:\n  <<: *base\n  script: |\n    a\n    b\n  none:\n  at: "22:30"\n',
  ],
  ['app.json', 'json', python('json', 'json.load(file)'), '{"b": [1e-7, null, "\\u623f"], "a": {}}'],
]

test.for(cases)('%s as %s gives its own parser the same values', async ([name, format, owner, text], { skip }) => {
  if (!succeeds(owner.probe)) skip()
  const folder = mkdtempSync(join(tmpdir(), 'keeper-owners-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const files = { [`a.${format}`]: text }
  const read = (content: string) => {
    writeFileSync(join(folder, name), content)
    return owner.read(join(folder, name), folder)
  }
  const wanted = await read(text)
  expect(Object.keys(wanted)).not.toEqual([])
  for (const isOld of [false, true]) expect(await read(await through(files, { isOld }).file())).toEqual(wanted)
})
