import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Browser, BrowserContextOptions } from 'playwright-core'
import { keeperCommand } from '../harness/command-line.js'
import { Deployment } from '../harness/deployment.js'
import { exactFrames } from '../harness/node-flags.js'
import { writeTree } from '../harness/tree.js'
import { launchBrowser, type Visit, visit } from './browser.js'

type Who = 'oncall' | 'ops' | 'team'

const accessFile = `
- { who: 'token:o*', may: [all] }
- { who: 'token:team', may: [read], on: [shop/] }
`

/** Keepers with access, an agent that can run shop.mjs, and a browser. The token `team` may only read `shop/`. */
export class Shop {
  readonly deployment: Deployment
  readonly #browser: Browser
  readonly tokens: Record<Who, string> = { oncall: '', ops: '', team: '' }
  readonly #tabs: Visit[] = []

  private constructor(deployment: Deployment, browser: Browser) {
    this.deployment = deployment
    this.#browser = browser
  }

  static async begin(members: number): Promise<Shop> {
    return new Shop(await Deployment.begin(members), await launchBrowser())
  }

  /** Publishes these files with the access file, and starts the agent. */
  async open(files: Readonly<Record<string, string>>): Promise<void> {
    await writeTree(this.deployment.folder, {
      'srv/shop.mjs': await readFile(join(import.meta.dirname, 'shop.mjs'), 'utf8'),
    })
    for (const name of ['ops', 'oncall', 'team'] as const)
      this.tokens[name] = await this.command('token', 'create', name)
    await this.deployment.startAgent('h1', [], { KEEPER_TOKEN: this.tokens.oncall })
    await this.publish('First values', { ...files, '_keeper/access.yaml': accessFile })
  }

  /** The file of a role that runs shop.mjs. */
  role(name: string, deploy: object = {}, more: object = {}): Record<string, string> {
    const command = [process.execPath, ...exactFrames, 'shop.mjs', name]
    return { [`_keeper/roles/shop/${name}.json`]: JSON.stringify({ deploy: { command, ...deploy }, ...more }) }
  }

  async command(...args: string[]): Promise<string> {
    const env = { ...this.deployment.env, KEEPER_TOKEN: this.tokens.oncall, KEEPER_AUTHOR: 'ci' }
    const { code, stdout, stderr } = await keeperCommand(args, env)
    if (code !== 0) throw new Error(`keeper ${args.join(' ')}: ${stdout}${stderr}`)
    return stdout.trim()
  }

  /** Gives the revision, as `r12`. */
  async publish(reason: string, files: Readonly<Record<string, string>>, ...flags: string[]): Promise<string> {
    const folder = await writeTree(join(this.deployment.folder, 'config'), files)
    const result = await this.command(
      'apply',
      folder,
      '--source',
      'ci',
      '--reason',
      reason,
      '--output',
      'json',
      ...flags,
    )
    return `r${JSON.parse(result).revision}`
  }

  async logIn(who: Who, keeper = 'n1', options: BrowserContextOptions = {}): Promise<Visit> {
    const tab = await visit(this.#browser, this.deployment.cluster.process(keeper).ready.http, options)
    this.#tabs.push(tab)
    await tab.go('')
    await tab.page.getByLabel('Token').fill(this.tokens[who])
    await tab.page.keyboard.press('Enter')
    await tab.shows(`token:${who}`, 'footer')
    return tab
  }

  /** Of all tabs. */
  get faults(): string[] {
    return this.#tabs.flatMap(({ faults }) => faults)
  }

  async end(): Promise<void> {
    await this.#browser.close()
    await this.deployment.end()
  }
}
