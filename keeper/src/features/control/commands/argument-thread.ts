/** The worker thread of argument-check.ts. It answers each request with the first validation error, or ''. */

import { parentPort } from 'node:worker_threads'
import { Ajv2020 } from 'ajv/dist/2020.js'

parentPort?.postMessage('ready')
parentPort?.on('message', ({ schema, args }: { schema: string; args: string }) => {
  parentPort?.postMessage(faultOf(schema, args))
})

function faultOf(schema: string, args: string): string {
  const ajv = new Ajv2020({ strict: false, logger: false })
  try {
    const validate = ajv.compile(JSON.parse(schema))
    if (validate(args === '' ? {} : JSON.parse(args))) return ''
    return ajv.errorsText(validate.errors, { dataVar: 'arguments' })
  } catch (thrown) {
    return `the schema of its arguments is invalid: ${thrown instanceof Error ? thrown.message : String(thrown)}`
  }
}
