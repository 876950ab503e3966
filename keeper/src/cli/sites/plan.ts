/** `keeper plan` with several sites: the plan once, and then where a site's differs. */

import { briefList } from '../../base/brief-list.js'
import { asKeeperError, type KeeperError } from '../../base/errors.js'
import { limits } from '../../base/limits.js'
import { groupBy } from '../../base/lists.js'
import { isKeeperFailure } from '../../client/retry.js'
import { outOfServiceText } from '../../client/sites/choice.js'
import { plainName } from '../../model/sources.js'
import { counted } from '../output/counted.js'
import type { Output } from '../output/output.js'
import type { ConfigSection, Notice, PlanDescription } from '../output/plan-description.js'
import { planComment } from '../output/plan-markdown.js'
import { describePlan, type PrintedPlan, printPlan } from '../output/plan-view.js'
import { padded, widest } from '../output/width.js'
import { Merger } from './merging.js'
import { Recording } from './recording.js'
import { exitCodeAtSite, type Several, type SiteContext, worstOf } from './several.js'

interface Printing {
  readonly dir: string
  /** By site. `planOne` fills it. */
  readonly plans: ReadonlyMap<string, PrintedPlan>
  readonly skipped: readonly string[]
  readonly isComment: boolean
}

/** Plans at every site, and prints one plan. Returns the worst exit code. */
export async function printPlans(
  several: Several,
  planOne: (context: SiteContext) => Promise<number>,
  { dir, plans, skipped, isComment }: Printing,
): Promise<number> {
  const { sites } = several.choice
  const names = sites.map(({ name }) => name)
  const recordings = names.map((name) => new Recording(name, several.output))
  const errors = new Map<string, KeeperError>()
  const codes = await Promise.all(
    sites.map((site, at) =>
      several
        .connect(site, recordings[at]?.output)
        .then(planOne)
        .catch((thrown) => {
          errors.set(site.name, asKeeperError(thrown))
          return exitCodeAtSite(asKeeperError(thrown))
        }),
    ),
  )
  const nameOf = (some: readonly string[]): string => several.nameOf(some)
  new Merger(several.output, { heading: 'PLAN' }, names, nameOf).print(recordings)
  // A comment has no colours, also on a terminal.
  const output: Output = isComment ? { ...several.output, terminal: false } : several.output
  const described = names.flatMap((site) => {
    const plan = plans.get(site)
    return plan ? { site, ...describePlan(output, plan, dir, true) } : []
  })
  const failures = names.flatMap((site) => {
    const error = errors.get(site)
    return error ? failureNotice(site, error) : []
  })
  const absent = [...skipped.map((site) => `${site} is skipped`), ...several.choice.leftOut.map(outOfServiceText)]
  const leftOut = absent.map((text): Notice => ({ label: 'left out', colour: 'yellow', text }))
  const description = joinedPlans(described, [...failures, ...leftOut, ...heldNotices([...plans.values()])], nameOf)
  const diagnostics = [...plans.values()].flatMap(({ summary }) => summary.diagnostics)
  const distinct = [...groupBy(diagnostics, (one) => JSON.stringify(one)).values()].map(([first]) => first)
  if (isComment) output.line(planComment(description, distinct, dir))
  else printPlan(output, description, dir)
  return worstOf(codes)
}

/** A hold at one site also keeps changes from the others. */
function heldNotices(plans: readonly PrintedPlan[]): Notice[] {
  const leftOut = new Set(plans.flatMap(({ summary }) => summary.leftOut))
  const names = new Set(plans.flatMap(({ configs }) => configs.map(({ name }) => plainName(name))))
  const waiting = [...names].filter((name) => leftOut.has(name))
  const text = `waves leave out ${briefList(waiting, limits.uncorrectedNamesMax)} at all sites, until the holds end`
  return waiting.length > 0 ? [{ label: 'held', colour: 'yellow', text }] : []
}

const failureNotice = (site: string, error: KeeperError): Notice =>
  isKeeperFailure(error)
    ? { label: 'unknown', colour: 'yellow', text: `${site}: ${error.message}` }
    : { label: 'refused', colour: 'red', text: `${site}: ${error.message} (${error.code})`, remedy: error.kind.fix }

type OfSite = PlanDescription & { readonly site: string }

/** Groups the equal items of all sites, each with the sites that have it. */
function shared<Item>(
  all: readonly OfSite[],
  itemsOf: (plan: OfSite) => readonly Item[],
): { item: Item; sites: string[] }[] {
  const items = all.flatMap((plan) => itemsOf(plan).map((item) => ({ item, site: plan.site })))
  return [...groupBy(items, ({ item }) => JSON.stringify(item)).values()].map((group) => ({
    item: group[0].item,
    sites: group.map(({ site }) => site),
  }))
}

function joinedPlans(
  all: readonly OfSite[],
  failures: readonly Notice[],
  nameOf: (sites: readonly string[]) => string,
): PlanDescription {
  // The sections that most sites share come first.
  const sections = shared(all, ({ configs }) => configs).sort((a, b) => b.sites.length - a.sites.length)
  const differing = sections.filter(({ sites }) => sites.length < all.length).length
  const sameness =
    differing > 0
      ? 'the changes differ between sites'
      : sections.length > 0
        ? 'the same changes at each'
        : 'nothing to publish'
  const width = widest(all.map(({ site }) => site))
  return {
    headline: ` at ${counted(all.length, 'site')}${all.length > 0 ? `: ${sameness}` : ''}`,
    configs: sections.map(
      ({ item, sites }): ConfigSection =>
        sites.length === all.length ? item : { ...item, title: `${item.title}  only at ${nameOf(sites)}` },
    ),
    effects: all.flatMap(({ site, headline, effects }) => [
      `${padded(site, width)} ${headline}`,
      ...effects.map((line) => `  ${line}`),
    ]),
    notices: [
      ...shared(all, ({ notices }) => notices).map(({ item, sites }) => ({
        ...item,
        text: `${nameOf(sites)}: ${item.text}`,
      })),
      ...failures,
    ],
  }
}
