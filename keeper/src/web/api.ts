/** Requests to the keeper that served the page. */

import { useEffect, useRef, useState } from 'preact/hooks'
import { type ParameterOf, type RouteName, routeParameters } from '../features/console/routes.js'
import type { ActionName, ActionRequest, ActionResult, Details, LiveViews, Summary } from '../features/console/types.js'
import { type AddressQuery, searchOf, sitePath } from './address.js'
import { namespace, settings } from './settings.js'

const waitSeconds = 3
/** The page warns once a long poll takes this much longer than `waitSeconds`. */
const lateMs = 2_000
/** A long poll fails if it takes this much longer than `waitSeconds`. */
const graceMs = 10_000
/** The timeout of an action. It allows for the longest one, which is taking a profile. */
const actionMs = 45_000
export const retryMs = 2_000
const hiddenPauseMs = 30_000

/** A failed request. Status 0: there was no answer. */
export class ApiError extends Error {
  readonly status: number
  readonly code: string

  constructor(status: number, message: string, code = '') {
    super(message)
    this.status = status
    this.code = code
  }
}

export const asApiError = (thrown: unknown): ApiError =>
  thrown instanceof ApiError ? thrown : new ApiError(0, String(thrown))

/** Whether the same request may succeed later. An action may have been applied despite such an error. */
export const isRetryable = ({ status }: ApiError): boolean => status === 0 || status === 429 || status > 501

let clockOffsetMs = 0

/** The keeper's time, so that "4 min ago" is right on a laptop whose clock is wrong. */
export const now = (): number => Date.now() + clockOffsetMs

/** The parameters of a route. */
export type QueryOf<Route extends RouteName> = { readonly [Name in ParameterOf<Route>]?: AddressQuery[string] }

/**
 * Rejects fields of `Given` that `Wanted` lacks. TypeScript itself checks for excess fields only in literals, not in
 * spreads or variables.
 */
export type Exact<Given, Wanted> = Given & NoInfer<Record<Exclude<KeyOf<Given>, keyof Wanted>, never>>
type KeyOf<Given> = Given extends unknown ? keyof Given : never

/** Without `site`, the request goes to the keepers that the page shows. */
const urlOf = (route: RouteName | `actions/${ActionName}`, query: AddressQuery = {}, site?: string): string =>
  `${site === undefined ? '' : sitePath(site)}v1/console/${route}${searchOf({ ...query, namespace })}`

/** Fetches with the user's token, and updates the clock offset. Rejects with an ApiError for an error status. */
export async function send(url: string, init: RequestInit = {}): Promise<Response> {
  const headers = { ...init.headers, ...(settings.token && { authorization: `Bearer ${settings.token}` }) }
  const response = await fetch(url, { ...init, headers, cache: 'no-store' })
  const offsetMs = Date.parse(response.headers.get('date') ?? '') - Date.now()
  // The Date header is only precise to a second and arrives late, so a small offset is ignored.
  clockOffsetMs = Math.abs(offsetMs) > 5_000 ? offsetMs : 0
  if (response.status < 400) return response
  const isJson = response.headers.get('content-type')?.includes('json')
  const { message, code } = isJson ? (await response.json()).error : { message: await response.text(), code: '' }
  throw new ApiError(response.status, message, code)
}

export const getDetail = async <Name extends keyof Details>(
  name: Name,
  query: QueryOf<Name>,
  site?: string,
): Promise<Details[Name]> => (await send(urlOf(name, query, site), { signal: AbortSignal.timeout(3 * graceMs) })).json()

/** Reads a live view once. */
export const getView = async <Name extends keyof LiveViews, Given extends QueryOf<Name>>(
  name: Name,
  query: Exact<Given, QueryOf<Name>>,
): Promise<LiveViews[Name]> => (await send(urlOf(name, query), { signal: AbortSignal.timeout(graceMs) })).json()

export const getPprof = async (query: QueryOf<'pprof'>): Promise<Blob> => (await send(urlOf('pprof', query))).blob()

export async function act<Given extends ActionRequest>(
  name: ActionName,
  request: Exact<Given, ActionRequest>,
  site?: string,
): Promise<ActionResult> {
  // `x-keeper-console` tells a keeper behind a reverse proxy that the request comes from its own page.
  const headers = { 'content-type': 'application/json', 'x-keeper-console': '1' }
  const init = { method: 'POST', headers, body: JSON.stringify(request), signal: AbortSignal.timeout(actionMs) }
  return (await send(urlOf(`actions/${name}`, {}, site), init)).json()
}

export interface Loaded<Data> {
  readonly data?: Data | undefined
  readonly error?: ApiError | undefined
}

/** Resolves with the data or the error of a request. */
export const settle = <Data>(request: Promise<Data>): Promise<Loaded<Data>> =>
  request.then(
    (data) => ({ data }),
    (thrown) => ({ error: asApiError(thrown) }),
  )

/** Fetches a route, and again when the query or `version` changes. The old data stays until the new arrives. */
export function useDetail<Name extends keyof Details, Given extends QueryOf<Name>>(
  name: Name,
  query: Exact<Given, QueryOf<Name>>,
  version: unknown = 0,
): Loaded<Details[Name]> {
  const [loaded, setLoaded] = useState<Loaded<Details[Name]>>({})
  const key = `${urlOf(name, query)} ${version}`
  // One request at a time: versions may change faster than a keeper answers.
  // `answered` is the key of the last finished request. Setting it reruns the effect, which fetches a newer key.
  const [answered, setAnswered] = useState('')
  const isBusy = useRef(false)
  useEffect(() => {
    if (isBusy.current || answered === key) return
    isBusy.current = true
    const end = (answeredKey: string): void => {
      isBusy.current = false
      setAnswered(answeredKey)
    }
    getDetail(name, query).then(
      (data) => {
        setLoaded({ data })
        end(key)
      },
      (thrown) => {
        const error = asApiError(thrown)
        setLoaded((old) => ({ ...(isRetryable(error) && old), error }))
        // A value that differs from `key` makes the effect run again, which retries the request.
        if (isRetryable(error)) setTimeout(() => end(`failed at ${Date.now()}`), retryMs)
        else end(key)
      },
    )
  }, [key, answered])
  return loaded
}

export interface RequestState<Data> extends Loaded<Data> {
  readonly isBusy?: true
}

/** The state of a request that the user starts. */
export function useRequest<Data>(): [RequestState<Data>, follow: (request: Promise<Data>) => void] {
  const [work, setWork] = useState<RequestState<Data>>({})
  const follow = (request: Promise<Data>): void => {
    setWork({ isBusy: true })
    void settle(request).then(setWork)
  }
  return [work, follow]
}

/** Repeats `step` while `key` stays the same. A step returns the delay until the next one, or undefined to stop. */
export function usePolling(
  key: readonly unknown[],
  firstMs: number,
  step: (isWanted: () => boolean) => Promise<number | undefined>,
): void {
  useEffect(() => {
    let isWanted = true
    const run = async (): Promise<void> => {
      const ms = isWanted ? await step(() => isWanted) : undefined
      if (ms !== undefined) setTimeout(run, ms)
    }
    setTimeout(run, firstMs)
    return () => {
      isWanted = false
    }
  }, key)
}

export interface Live extends Loaded<LiveViews[keyof LiveViews] & { readonly summary: Summary }> {
  /** The page that `data` was read for. */
  readonly page?: string
  /** When the keeper last read the state of the cluster. */
  readonly readMs?: number
  /** The store's revision at that time. */
  readonly revision?: number
}

/**
 * Follows a live view by long polls. It sends only those parameters of `given` that the view's route takes. An error
 * keeps the last data, unless the user must log in.
 */
export function useLive(page: string, name: keyof LiveViews, given: AddressQuery): Live {
  const query = Object.fromEntries(routeParameters[name].map((parameter) => [parameter, given[parameter]]))
  const [live, setLive] = useState<Live>({})
  const { hidden } = document
  useEffect(() => {
    let isWanted = true
    let request: AbortController
    let tag = ''
    const poll = async (): Promise<void> => {
      request = new AbortController()
      const deadline = setTimeout(() => request.abort(), waitSeconds * 1_000 + graceMs)
      const warn = (): void => setLive((old) => (old.data && !old.error ? { ...old, error: new ApiError(0, '') } : old))
      const late = setTimeout(warn, waitSeconds * 1_000 + lateMs)
      // A browser allows only six connections to a host across all tabs, so a hidden tab does not long-poll.
      let pauseMs = hidden ? hiddenPauseMs : 0
      try {
        const url = urlOf(name, { ...query, wait: hidden ? '' : `${waitSeconds}s` })
        const response = await send(url, { signal: request.signal, headers: tag ? { 'if-none-match': tag } : {} })
        const text = await response.text()
        const readMs = Number(response.headers.get('keeper-read-ms'))
        const revision = Number(response.headers.get('keeper-revision'))
        // An empty body is a 304 response: the view has not changed since `tag`, so the old data stays.
        const data = text && JSON.parse(text)
        tag = response.headers.get('etag') ?? ''
        if (isWanted) setLive(({ error: _, ...old }) => ({ ...old, ...(data && { page, data }), readMs, revision }))
      } catch (thrown) {
        const error = asApiError(thrown)
        if (isWanted) setLive((old) => (needsLogin(error) ? { error } : { ...old, error }))
        // After a 401 polling stops. A new token restarts this effect.
        if (error.status === 401) return
        tag = ''
        pauseMs ||= retryMs
      } finally {
        clearTimeout(deadline)
        clearTimeout(late)
      }
      setTimeout(() => isWanted && poll(), pauseMs)
    }
    void poll()
    return () => {
      isWanted = false
      request.abort()
    }
  }, [page, urlOf(name, query), hidden, settings.token])
  return live
}

export const needsLogin = ({ status }: ApiError): boolean => status === 401 || status === 403

/** A version for `useDetail` that changes as often as processes send samples. */
export const sampleTick = (): number => Math.floor(now() / 10_000)
