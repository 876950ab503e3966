/** `1 process`, `3 processes`, `2 configs`. */
export const counted = (count: number, what: string): string =>
  `${count} ${count === 1 ? what : what.endsWith('s') ? `${what}es` : `${what}s`}`
