import { invalidArgument, shown } from '../arguments.js'

/** The five fields of a cron expression, with their ranges and the names that stand for numbers. */
const fields = [
  { name: 'minute', least: 0, most: 59, words: [] },
  { name: 'hour', least: 0, most: 23, words: [] },
  { name: 'day of the month', least: 1, most: 31, words: [] },
  {
    name: 'month',
    least: 1,
    most: 12,
    words: ['', 'jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'],
  },
  { name: 'day of the week', least: 0, most: 7, words: ['sun', 'mon', 'tue', 'wed', 'thu', 'fri', 'sat'] },
] as const

type Field = (typeof fields)[number]

const daysOfMonth = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]

/** Throws E_INVALID_ARGUMENT for an invalid five-field cron expression, and for a date that never occurs. */
export function checkCron(cron: unknown): asserts cron is string {
  const example = 'e.g. "30 4 * * *", every day at 4:30'
  if (typeof cron !== 'string') throw invalidArgument(`cron is ${shown(cron)}, not text; ${example}`)
  const parts = cron.trim().split(/\s+/)
  if (parts.length !== fields.length)
    throw invalidArgument(
      `cron ${shown(cron)}: expected 5 fields (minute hour day month weekday), got ${parts.length}; ${example}`,
    )
  const [, , days = [], months = []] = fields.map((field, at) => numbersOf(cron, parts[at] ?? '', field))
  // If a weekday is given, the expression also fires on that weekday, so an impossible date is harmless.
  if (parts[4] === '*' && !months.some((month) => days.some((day) => day <= (daysOfMonth[month - 1] ?? 0))))
    throw invalidArgument(`cron ${shown(cron)}: this date never comes`)
}

function numbersOf(cron: string, text: string, { name, least: min, most: max, words }: Field): number[] {
  const fail = (part: string) =>
    invalidArgument(
      `cron ${shown(cron)}: "${part}" is no ${name}: expected ${min} to ${max}, *, a range, a list or a step`,
    )
  return text.split(',').flatMap((part) => {
    const [, from = '', to, step] = /^(\*|\w+)(?:-(\w+))?(?:\/(\d+))?$/.exec(part) ?? []
    const numberOf = (word: string): number => {
      const at = (words as readonly string[]).indexOf(word.toLowerCase())
      const number = word !== '' && at >= 0 ? at : /^\d{1,2}$/.test(word) ? Number(word) : Number.NaN
      if (!(number >= min && number <= max)) throw fail(part)
      return number
    }
    if (from === '*' && to !== undefined) throw fail(part)
    const first = from === '*' ? min : numberOf(from)
    const last = from === '*' ? max : to === undefined ? first : numberOf(to)
    const by = step === undefined ? 1 : Number(step)
    const isStepWithoutRange = step !== undefined && from !== '*' && to === undefined
    if (last < first || by < 1 || by > max || isStepWithoutRange) throw fail(part)
    return Array.from({ length: Math.floor((last - first) / by) + 1 }, (_, at) => first + at * by)
  })
}

/** Throws E_INVALID_ARGUMENT. */
export function checkTimeZone(timeZone: unknown): asserts timeZone is string {
  try {
    if (typeof timeZone !== 'string' || timeZone === '') throw new RangeError()
    new Intl.DateTimeFormat('en', { timeZone })
  } catch {
    throw invalidArgument(`timeZone is ${shown(timeZone)}, not a time zone such as "Asia/Shanghai" or "UTC"`)
  }
}
