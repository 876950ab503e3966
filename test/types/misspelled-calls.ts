/** Calls that must not compile. Nothing runs them: `npm run types` fails when a marked line has no error. */

import type { ApplyHeader } from '@keeper/proto'
import type { Context } from '../../keeper/src/cli/context.js'
import { fetchPlan, sendEdit } from '../../keeper/src/client/applying.js'
import { exact } from '../../keeper/src/client/exact.js'
import { followStream } from '../../keeper/src/client/repeating.js'
import { required } from '../../keeper/src/features/console/query.js'
import type { RequestContext } from '../../keeper/src/features/console/question.js'

const good = { dryRun: true }
const bad = { dryrun: true }

export async function unary({ client }: Context, untyped: object, isDry: boolean): Promise<unknown> {
  const answer = await client.call('deploy', 'Restart', { target: 'a', reason: undefined, ...good })
  // @ts-expect-error a field of a literal
  await client.call('deploy', 'Restart', { target: 'a', dryrun: true })
  // @ts-expect-error a field of a spread
  await client.call('deploy', 'Restart', { target: 'a', ...bad })
  // @ts-expect-error a field of a conditional spread
  await client.call('deploy', 'Restart', { target: 'a', ...(isDry && bad) })
  const request = { target: 'a', ...bad }
  // @ts-expect-error a field of a variable
  await client.call('deploy', 'Restart', request)
  // @ts-expect-error a field in one of two choices
  await client.call('deploy', 'Restart', isDry ? request : good)
  // @ts-expect-error a request whose fields are not known
  await client.call('deploy', 'Restart', untyped)
  // @ts-expect-error the type of a field
  await client.call('deploy', 'Restart', { dryRun: 'yes' })
  await client.call('kv', 'Txn', { txn: { success: [{ put: { key: 'a', value: Buffer.alloc(0) } }] } })
  const put = { key: 'a', vaule: 'b' }
  // @ts-expect-error a field deep in a list
  await client.call('kv', 'Txn', { txn: { success: [{ put }] } })
  // @ts-expect-error a method
  await client.call('deploy', 'Restrat', {})
  // @ts-expect-error a method of another service
  await client.call('kv', 'Restart', {})
  // @ts-expect-error a service
  await client.call('deplyo', 'Restart', {})
  // @ts-expect-error a stream as a unary call
  await client.call('kv', 'Watch', {})
  // @ts-expect-error a field of the response
  return [answer.processes, answer.proceses]
}

export async function serverStream(context: Context): Promise<void> {
  // @ts-expect-error a field of the request
  await context.client.watch('control', 'Events', { follow: true, ...bad })
  // @ts-expect-error a unary call as a stream
  await context.client.watch('kv', 'Range', {})
  // @ts-expect-error a field of the request that a callback returns
  followStream(context, 'control', 'Events', () => ({ follow: true, aftr: 1 }))
  for await (const batch of followStream(context, 'control', 'Events', () => ({ follow: true, after: 1 }))) {
    // @ts-expect-error a field of the response
    if (batch.caughtUp || batch.coughtUp) return
  }
}

export async function requestStream(context: Context): Promise<void> {
  const stream = await context.client.stream('configs', 'Apply')
  await stream.write({ header: { source: 'a', ...good } })
  // @ts-expect-error a field of a written message
  await stream.write({ header: { source: 'a', ...bad } })
  // @ts-expect-error a field of the response
  for await (const { reslt } of stream) if (reslt) break
  // @ts-expect-error a method that takes one request
  await context.client.stream('configs', 'Watch')
  // @ts-expect-error a field of a directory's header
  await fetchPlan(context, { source: 'a', ...bad }, { files: [], problems: [] })
  // @ts-expect-error a field of an edit's header
  await sendEdit(context, { name: 'a', ...bad }, { path: 'a', bytes: Buffer.alloc(0) })
  // @ts-expect-error a field of a message that is built away from its call
  exact<ApplyHeader>()({ source: 'a', ...bad })
}

export async function ofConsole({ client, query }: RequestContext<'history'>): Promise<unknown> {
  const answer = await client.call('deploy', 'Restart', { target: required(query, 'name'), ...good })
  // @ts-expect-error a field of the request
  await client.call('deploy', 'Restart', { target: 'a', ...bad })
  // @ts-expect-error a method
  await client.call('deploy', 'Restrat', {})
  // @ts-expect-error a parameter of another route
  required(query, 'target')
  // @ts-expect-error a field of the response
  return [answer.processes, answer.proceses]
}
