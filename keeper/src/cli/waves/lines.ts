import { briefList } from '../../base/brief-list.js'
import type { SiteStage } from '../../client/sites/overview-types.js'
import type { CheckedSite } from '../../client/waves/check.js'
import type { WaveSite } from '../../client/waves/site.js'
import type { Output } from '../output/output.js'
import { padded, widest } from '../output/width.js'
import { siteOption } from '../sites/choosing.js'
import { type ShownStage, stagesText } from '../sites/stages.js'

/**
 * `partial`: done, but a change waits for a hold. `failed`: evidence speaks against the change. `stopped`: a second run
 * may continue. `refused`: nothing was changed.
 */
type Result = 'done' | 'partial' | 'checked' | 'refused' | 'failed' | 'stopped'

const NAMES_SHOWN = 20

/** The lines of one run: a row for each site, what is left out, and the last line. */
export class WaveLines {
  readonly #output: Output
  readonly #names: readonly string[]
  readonly #width: number
  /** The configs whose change stays out of the waves. */
  waiting: readonly string[] = []
  /** The holds that concern the files. */
  #holds: readonly { readonly name: string; readonly site: string }[] = []
  /** The other changes that have halted. */
  #halted: readonly { readonly changeSet: string; readonly site: string }[] = []

  constructor(output: Output, names: readonly string[]) {
    this.#output = output
    this.#names = names
    this.#width = widest(names)
  }

  /** The output for the steps at one site. Each line says where it is from. */
  outputOf(site: WaveSite): Output {
    const head = this.#head(site)
    return {
      ...this.#output,
      siteOption: siteOption(site) + this.#output.siteOption,
      error: (text) => this.#output.error([text].flat().map((line) => `${head}  ${line}`)),
      progress: (text) => this.#output.progress(text && `${head}  ${text}`),
    }
  }

  #head({ name, wave }: Pick<WaveSite, 'name' | 'wave'>): string {
    return `wave ${wave}  ${padded(name, this.#width)}`
  }

  get leavesOut(): boolean {
    return this.#holds.length + this.#halted.length > 0
  }

  /** For a site that gets no change set. */
  get idleText(): string {
    return this.leavesOut ? 'nothing else to change' : 'has it already'
  }

  get waitingText(): string {
    const names = briefList(this.waiting)
    const [halted] = this.#halted
    if (!halted) return `a hold keeps ${names} from changing (E_HELD)`
    return `another change is on its way, and keeps ${names} from changing: see keeper status --site ${halted.site} (E_CONFLICT)`
  }

  /** Records and prints the configs that holds and halted changes keep out of the waves. */
  leaveOut(seen: readonly CheckedSite[]): void {
    this.waiting = [...new Set(seen.flatMap(({ checked }) => checked?.waiting ?? []))]
    this.#holds = seen.flatMap(({ site, holds, checked }) =>
      holds.flatMap((name) => (checked?.differing?.includes(name) ? { name, site } : [])),
    )
    this.#halted = seen.flatMap(({ site, stalled = [] }) => stalled.map(({ id }) => ({ changeSet: id, site })))
    const parts = {
      'left out': [...new Set([...this.waiting, ...this.#holds.map(({ name }) => name)])],
      held: this.#holds.map(({ name, site }) => `${name} at ${site}`),
      halted: this.#halted.map(({ changeSet, site }) => `${changeSet} at ${site}`),
    }
    const texts = Object.entries(parts).flatMap(([word, all]) =>
      all[0] ? `${word}: ${briefList(all, NAMES_SHOWN)}` : [],
    )
    if (texts.length > 0) this.say(texts.join(' · '))
  }

  /** Prints a line, except with `--output json`. */
  say(text: string): void {
    if (!this.#output.json) this.#output.line(text)
  }

  /** `wave 1  staging  r812  12/12 applied · good for 10 min` */
  row(
    site: WaveSite,
    result: 'good' | Result,
    text: string,
    details: readonly string[] = [],
    hasRevision = false,
  ): void {
    const revision = site.standing.set?.revision
    if (this.#output.json)
      this.#output.value({
        site: site.name,
        wave: site.wave,
        changeSet: site.id,
        revision: Number(revision ?? 0),
        result,
        text,
        details,
      })
    else
      this.#output.line([`${this.#head(site)}  ${revision && !hasRevision ? `r${revision}  ` : ''}${text}`, ...details])
  }

  /** Says what each site has. One without an entry in `sites` is unknown. */
  end(result: Result, changeSet: string, sites: readonly WaveSite[], advice: readonly string[] = []): void {
    const stages = this.#names.map((name): ShownStage & Pick<SiteStage, 'revision'> => {
      const site = sites.find((one) => one.name === name)
      const standing = (site?.hadIt && site.withdrawn) || site?.standing
      const stage = standing && !site?.isSilent ? standing.stage : 'unknown'
      return {
        site: name,
        stage,
        revision: Number(site?.standing.set?.revision ?? 0),
        ...(site?.hadIt && { hadIt: true }),
        ...(site?.hasStragglers && { stragglers: true }),
      }
    })
    if (this.#output.json)
      this.#output.value({
        result,
        changeSet,
        sites: stages,
        ...(this.leavesOut && { held: this.#holds, halted: this.#halted, waiting: this.waiting }),
      })
    else if (result === 'failed' || result === 'stopped') this.#output.line(stagesText(stages))
    if (!this.#output.json) this.#output.line(advice)
  }
}
