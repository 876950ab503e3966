/** Durations, as people write them. The console has this file too, so it imports nothing. */

const units: Record<string, number> = { ms: 1, s: 1_000, m: 60_000, min: 60_000, h: 3_600_000, d: 86_400_000 }

/** `30s`, `500ms`, `2m` → milliseconds; NaN for any other text. */
export function durationOf(text: string): number {
  const match = /^(\d+(?:\.\d+)?)(ms|s|m|min|h|d)$/.exec(text)
  return Number(match?.[1]) * (units[match?.[2] ?? ''] ?? Number.NaN)
}

/** The largest unit that fits about twice into the duration. `ms` for less than a second. */
export function spokenUnit(ms: number): { readonly name: string; readonly ms: number } {
  const large = ['d', 'h', 'min'].find((name) => ms >= 1.9 * (units[name] as number))
  const name = large ?? (ms > 0 && ms < 1_000 ? 'ms' : 's')
  return { name, ms: units[name] as number }
}

/** A duration in its `spokenUnit`: `45 s`, `60 min`, `3 d`, or `2.5 h` with one decimal. */
export function spokenDuration(ms: number, decimalsMax = 0): string {
  const unit = spokenUnit(ms)
  return `${Number((ms / unit.ms).toFixed(decimalsMax))} ${unit.name}`
}
