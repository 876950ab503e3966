/** A metric as a process told it: see Sample in session.proto. */
export type Reading =
  | { readonly value: number }
  | { readonly rate: number }
  | { readonly buckets: readonly (readonly [number | null, number])[] }

export type Readings = Readonly<Record<string, Reading>>

/** One sample of a process. */
export interface Sample {
  /** In thousandths of a core. */
  readonly cpu: number
  readonly rssBytes: number
  /** The p99 of the event loop's delays. */
  readonly lagUs: number
  /** The longest of them; 0 from a process that does not measure it. */
  readonly stallUs: number
  /** From the end of that stall to the sample. */
  readonly stallAgoMs?: number
  readonly metrics: Readings
}
