import type { Requests } from './gen/plain.js'

/** Converts a discovery question for a custom strategy: `near` and `except` are left out if they are empty. */
export function sparseQuestion({ near, except, key, ...rest }: Requests['discover.ask']): SparseQuestion {
  return {
    ...rest,
    ...(key !== undefined && { key }),
    ...(Object.keys(near).length > 0 && { near }),
    ...(Object.keys(except).length > 0 && { except }),
  }
}

type Labels = Readonly<Record<string, string>>

export interface SparseQuestion {
  readonly role: string
  readonly strategy: string
  readonly key?: string
  readonly count: number
  readonly near?: Labels
  readonly except?: Labels
}
