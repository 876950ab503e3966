import { doubtsOf } from '../../../../model/access-doubts.js'
import { eachTemplate, placeholdersIn } from '../refs/placeholders.js'
import type { Remark } from '../text/finding.js'
import { isArray, isObject, type Json } from '../text/json.js'

/** What the schema of the access file cannot say. */
export function accessProblems(lines: Json): Remark[] {
  const remarks: Remark[] = []
  // With a reference, a publisher of the other config could grant permissions.
  eachTemplate(lines, (text, pointer) => {
    if ([...placeholdersIn(text)].length > 0)
      remarks.push({
        rule: 'access/placeholder',
        pointer,
        message: 'the access file takes no ${ref:…} and no ${secret:…}',
      })
  })
  const mayAll = (line: Json): boolean =>
    isObject(line) && isArray(line.may) && line.may.includes('all') && line.on === undefined
  if (isArray(lines) && !lines.some(mayAll))
    remarks.push({
      rule: 'access/locked',
      message: 'nobody could change this file afterwards: add a line with `may: [all]` and without `on`',
    })
  for (const { line, at, message } of isArray(lines) ? doubtsOf(lines) : [])
    remarks.push({ severity: 'warning', rule: 'access/no-effect', pointer: `/${line}${at}`, message })
  return remarks
}
