import { setTimeout as sleep } from 'node:timers/promises'
import type { AgentOptions, Answering } from '@keeper/agent'
import { type AgentAnswer, fromPlain, type Plain, toPlain } from '@keeper/proto'
import { limits } from '../base/limits.js'
import { KeeperClient } from './client.js'
import { untilStopped } from './until-stopped.js'

/** Answers each keeper's requests to an agent that has no session, until `signal` aborts. Never rejects. */
export async function answerKeepers(
  host: string,
  { endpoints, tls, tokenFile }: AgentOptions['connection'],
  answer: Answering,
  signal: AbortSignal,
): Promise<void> {
  // A keeper of 0.14.0 would deny the release check to an agent, and record the denial in the timeline.
  const options = { tls, token: process.env.KEEPER_TOKEN || undefined, tokenFile, takesAnyRelease: true }
  const follow = async (client: KeeperClient): Promise<void> => {
    const asks = await client.watch('deploy', 'Questions', { host })
    for await (const ask of untilStopped(asks, signal, 'the agent has a session again'))
      answer(toPlain('AgentAsk', ask) as Plain.AgentAsk)
        .then((reply) =>
          client.call('deploy', 'Answer', { host, answer: fromPlain('AgentAnswer', reply) as AgentAnswer }),
        )
        .catch(() => {})
  }
  const serve = async (endpoint: string): Promise<void> => {
    for (; !signal.aborted; await sleep(limits.agentAnswerMs)) {
      using client = new KeeperClient([endpoint], options)
      // The agent's session already logs why a keeper is unreachable.
      await follow(client).catch(() => {})
    }
  }
  await Promise.all(endpoints.map(serve))
}
