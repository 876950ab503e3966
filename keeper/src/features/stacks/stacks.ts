import type { Used } from '@keeper/agent'
import type { Plain, ProcessProfile } from '@keeper/proto'
import type { KeeperError } from '../../base/errors.js'
import { readGoroutines } from '../../base/goroutines.js'
import { limits } from '../../base/limits.js'
import { instanceOf, type Process, readProcess, readSession } from '../../model/process.js'
import { readMemberName, readRecord } from '../../model/read.js'
import { DEFAULT_NAMESPACE as namespace } from '../../model/records.js'
import { refusesGoroutines } from '../../model/sentences.js'
import { MemberCall } from '../../runtime/member-call.js'
import type { Agents } from '../deploy/types.js'
import type { Platform } from '../feature.js'
import type { Offered, Offers, StackRequest } from './offers.js'
import { shownStack } from './shown.js'

export interface StacksOptions extends Agents {
  /** Requests a goroutine profile through the process's session. Never rejects. */
  goroutines(path: string): Promise<ProcessProfile>
  /** Returns an error if `keeper profile off` applies to the process. */
  switchedOff(path: string): KeeperError | undefined
}

export type StacksContext = Platform & StacksOptions

type Found = Partial<Plain.ProcessStack>

const WITHOUT_SDK =
  'a program without the SDK gives no stack, except a Go program with deploy.pprof or --pprof under an agent or keeper exec'

const isNode = (sdk: string): boolean => sdk.startsWith('@keeper/sdk ')

/**
 * Gets the stack of a process through its session or through its offer, whichever answers first. An offer is a long
 * poll that a process with a blocked event loop keeps open at some member.
 */
export class StackFetcher {
  readonly #context: StacksContext
  readonly #offers: Offers
  /** Asks a member for a stack. Without a request, the member lists the instances that offer a stack. */
  readonly #call: MemberCall<StackRequest | undefined, { offered?: Offered | undefined; paths?: string[] }>

  constructor(context: StacksContext, offers: Offers) {
    this.#context = context
    this.#offers = offers
    this.#call = new MemberCall(context.member, 'stacks.read', async (wanted) =>
      wanted ? { offered: await offers.take(wanted) } : { paths: offers.paths },
    )
  }

  /** The instances that offer a stack at any responsive member. */
  async blocked(): Promise<Set<string>> {
    return new Set((await this.#call.all(undefined)).answers.flatMap(({ paths = [] }) => paths))
  }

  /** Captures the masked stack of a process. If there is none, `error` in the result says why. */
  async take(path: string): Promise<Plain.ProcessStack> {
    const { member, clock, switchedOff, maskOf } = this.#context
    const process = readProcess(member.store, path)
    const off = switchedOff(path)
    const found = off ? { error: off.message } : await this.#find(process)
    const empty = { kind: '', threads: [], error: '', blockedMs: 0, omittedThreads: 0 }
    const stack = { ...empty, ...found, instance: path, wallMs: Math.round(clock.wall()) }
    return shownStack(stack, maskOf(process.placement?.host ?? '', path))
  }

  async #find(process: Process): Promise<Found> {
    const { path, live, placement, run } = process
    const { member, clock } = this.#context
    if (placement && !live && !run?.pid) return { error: `it does not run: keeper logs ${instanceOf(path)} --exits` }
    const sdk = (live ?? readRecord(member.store, namespace, 'lastword', path)?.record)?.identity.sdk ?? ''
    const { up, render, pprof, env } = placement?.program ?? {}
    // With these settings the agent may keep the session on the program's behalf. It marks such a session with
    // `+program` in `sdk`.
    const mayBeAgent = (up ?? render ?? pprof) !== undefined && sdk === ''
    const isProxied = mayBeAgent || sdk.includes(' +program')
    // A process may hang before its first session.
    const mayOffer = !isProxied && (sdk.includes(' +stacks') || (!live && env?.KEEPER_STACKS === 'on'))
    // `mayGive` is false only for a Node process with stacks off. Its session can only show that it responds.
    const mayGive = mayOffer || isProxied || !isNode(sdk)
    let cancel = (): void => {}
    const found = await new Promise<Found | undefined>((resolve) => {
      cancel = clock.setTimer(limits.stackWaitMs + (mayGive ? limits.stackCaptureMs : 0), () => resolve(undefined))
      const attempts = [live && this.#bySession(path, sdk, isProxied), mayOffer ? this.#byOffer(process) : undefined]
      void Promise.allSettled(attempts.map((attempt) => attempt?.then((one) => one && resolve(one)))).then(() =>
        resolve(undefined),
      )
    })
    cancel()
    if (found?.kind || found?.blockedMs) return found
    if (await this.#isSuspended(process))
      return { error: `it is suspended, as by SIGSTOP: kill -CONT -${run?.pid} on ${placement?.host} continues it` }
    if (found) return found
    if (!mayOffer && (isProxied ? !live : sdk === '')) return { error: `it has no session: ${WITHOUT_SDK}` }
    const silent = await this.#silentKeeperOf(path)
    if (silent)
      return {
        error: `its keeper ${silent} does not answer, and it offers no stack at another: it may well be running`,
      }
    if (mayGive)
      return { error: 'it does not answer: it has ended, is suspended or overloaded, or cannot reach the keepers' }
    const how = placement ? 'put `stacks: true` under `deploy` in its role file' : 'start it with KEEPER_STACKS=on'
    return {
      error: `it does not answer, and its stacks are off: ${how}, or give Keeper.join \`stacks: true\`; profiling must be allowed`,
    }
  }

  /** Requests a goroutine profile. The Go SDK sends one. The Node SDK's refusal proves that its event loop runs. */
  async #bySession(path: string, sdk: string, isProxied: boolean): Promise<Found | undefined> {
    const { error, pprof } = await this.#context.goroutines(path)
    if (!error) return { kind: 'goroutines', threads: readGoroutines(Buffer.from(pprof ?? '')) }
    if (!refusesGoroutines(error)) return isProxied || !isNode(sdk) ? { error } : undefined
    if (isProxied) return { error: WITHOUT_SDK }
    return { kind: 'responsive' }
  }

  /** Requests the stack through an offer at any member. The first answer wins, so a hung member causes no delay. */
  #byOffer({ path, live }: Process): Promise<Found | undefined> {
    const wanted = { path, holder: live && { host: live.identity.host, pid: live.identity.pid } }
    return new Promise((resolve) => {
      const take = (offered: Offered | undefined): void => {
        if (!offered) return
        const { frames, blockedMs, error } = offered
        const threads = [{ count: 1, frames, omittedFrames: 0 }]
        resolve(error ? { error, blockedMs } : { kind: 'blocked', threads, blockedMs })
      }
      const timeoutMs = limits.stackWaitMs + limits.stackCaptureMs
      const others = this.#call.others((id) =>
        this.#call.at(id, wanted, timeoutMs).then(({ offered }) => take(offered)),
      )
      void Promise.all([this.#offers.take(wanted).then(take), others]).then(() => resolve(undefined))
    })
  }

  /** The keeper with the session of a process, if it does not answer. */
  async #silentKeeperOf(path: string): Promise<string | undefined> {
    const { store } = this.#context.member
    const session = readSession(store, path)?.record
    if (!session) return undefined
    const { unreachable } = await this.#call.all(undefined)
    return unreachable.find((name) => name === readMemberName(store, session.member))
  }

  async #isSuspended({ path, placement }: Process): Promise<boolean> {
    if (!placement?.host) return false
    const usage = await this.#context
      .ask<Record<string, Used>>(placement.host, { kind: 'usage' })
      .catch(() => undefined)
    return usage?.[path]?.isSuspended === true
  }
}
