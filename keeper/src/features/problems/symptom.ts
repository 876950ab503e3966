import { roleOf } from '../../model/process.js'
import type { Fault } from '../../model/status/fault.js'
import type { Symptom } from './types.js'

/** A fault of the process at `cluster/role/instance`, as the list of problems takes it. */
export function symptomOf(process: string, { text: _text, weight: _weight, subject, ...fault }: Fault): Symptom {
  const role = roleOf(process)
  return { ...fault, subject: subject ?? role, role, process }
}
