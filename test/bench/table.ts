import { table as linesOf } from '../../keeper/src/cli/output/output.js'

/** A table as one text, for `console.log`. */
export const table = (...given: Parameters<typeof linesOf>): string => linesOf(...given).join('\n')
