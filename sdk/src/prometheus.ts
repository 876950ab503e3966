/** @keeper/sdk/prometheus: reports an existing registry of prom-client. It does not import prom-client. */

import { checkFunction, checkObject, invalidArgument, shown } from './arguments.js'
import { cutReason, KeeperClientError } from './errors.js'
import type { Keeper } from './keeper.js'
import { limits } from './limits.js'
import { IS_SUMMARY, type PromMetric } from './telemetry/metrics.js'

/** The part of a registry of prom-client that is read. */
export interface PromRegistry {
  getMetricsAsArray(): readonly { readonly name: string; readonly type: unknown }[]
  getSingleMetric?(name: string): unknown
  getSingleMetricAsString?(name: string): Promise<string>
}

/** The default metrics of prom-client. Keeper's samples measure the runtime already. */
const ofRuntime = /^(?:process|nodejs)_/

/**
 * Reports the named metrics of a registry, each summed over its labels. Without names it reports all counters, gauges
 * and histograms that the registry has now, except `process_*` and `nodejs_*`. The role file's `errors` and `expect`
 * may select among all its metrics, also with `[]` as `names`. Returns a function that ends both.
 *
 * Throws E_TOO_MANY above 16 metrics, and E_INVALID_ARGUMENT for a missing metric or a summary. It then reports none.
 */
export function reportRegistry(
  keeper: Pick<Keeper, 'metric'> & Partial<Pick<Keeper, 'metricsText'>>,
  registry: PromRegistry,
  names?: readonly string[],
): () => void {
  checkObject('registry', registry)
  checkFunction('registry.getMetricsAsArray', registry.getMetricsAsArray)
  if (names !== undefined && !Array.isArray(names)) throw invalidArgument(`names is ${shown(names)}, not a list`)
  const all = new Map(registry.getMetricsAsArray().map((metric) => [metric.name, metric]))
  const own = [...all.values()].filter(({ name, type }) => !ofRuntime.test(name) && type !== 'summary')
  const wanted = [...new Set(names ?? own.map(({ name }) => name))]
  if (wanted.length > limits.metricsMax) {
    const fault = `the registry has ${wanted.length} metrics to report, and a process has at most ${limits.metricsMax}`
    throw new KeeperClientError(
      'E_TOO_MANY',
      cutReason(`${fault}: name those that Keeper needs, of ${wanted.join(', ')}`),
    )
  }
  const removals: (() => void)[] = []
  const removeAll = (): void => {
    for (const remove of removals.splice(0)) remove()
  }
  try {
    for (const name of wanted) {
      const metric = all.get(name)
      if (!metric) throw invalidArgument(`the registry has no metric ${shown(name)}: create it before this call`)
      if (metric.type === 'summary') throw invalidArgument(`metric ${name} ${IS_SUMMARY}`)
      // prom-client's types call these objects descriptions, but they are the metrics themselves.
      removals.push(keeper.metric(metric as typeof metric & PromMetric))
    }
  } catch (error) {
    removeAll()
    throw error
  }
  if (keeper.metricsText) removals.push(keeper.metricsText((selected) => textOf(registry, selected)))
  return removeAll
}

/** Prints only the selected metrics, because a collector may be expensive, or reset what it has measured. */
async function textOf(registry: PromRegistry, names: readonly string[]): Promise<string> {
  const known = names.filter((name) => registry.getSingleMetric?.(name))
  const text = (await Promise.all(known.map((name) => registry.getSingleMetricAsString?.(name)))).join('\n')
  // A registry for OpenMetrics doubles the ending of a counter until it has been printed whole.
  return text.replace(/^(\w+_total)_total\b/gm, '$1')
}
