import { useCallback, useEffect, useRef, useState } from 'preact/hooks'
import type { FormFields } from '../../../hub/base-stamps.ts'
import { randomId } from '../kit/id.ts'
import { read, request } from '../kit/request.ts'
import { useAwaiting } from './awaiting.ts'
import type { ApiAnswer, ApiBody, ApiMethod, ApiPath, PassAnswer, PassBody, PassPath } from './routes.ts'
import { t } from './texts.ts'
import { askAboutAdvance } from './ask-advance.tsx'

type Values = Readonly<Record<string, string | number>>

/** The server has refused a request, or was not reached. */
export class Refused extends Error {
  readonly code: string
  readonly values: Values
  /** What somebody else has stored in the fields that a save would have replaced. */
  readonly stored: FormFields | undefined

  constructor(code: string, values: Values = {}, message = code, stored?: FormFields) {
    super(message)
    this.code = code
    this.values = values
    this.stored = stored
  }
}

/** The address of a route of the API, as for a link that downloads something. */
export const addressOf = <Method extends ApiMethod = 'GET'>(path: ApiPath<Method>): string =>
  `${location.pathname}/api${path}`

/** For a link to the API that opens a new tab. Without an opener WebKit calls the request cross-site, which is refused. */
export const inNewTab = { target: '_blank', rel: 'opener' } as const

/** The window gets this event when the session has ended. */
export const signedOut = 'signedout'

/** The server may work this long on an import or a backup. */
const changeMs = 120_000
/** A browser does not say how far an upload has come, so it gets the time that a slow line would need. */
const bytesPerMs = 10

/**
 * The ids of changes that have not succeeded, by what they ask for. One may have been made although its answer was lost,
 * so another try has the same id. A form that is edited or left gets a new one. So does each after any change has succeeded:
 * the same request can then mean something new, such as sending a link that has been replaced.
 */
const changeIds = new Map<string, string>()
addEventListener('hashchange', () => changeIds.clear())

let givenId: string | null = null

/** Gives this id to the changes of `work`. The server also goes by what a request asks for, so others may share it meanwhile. */
export function withChangeId<Answer>(id: string, work: () => Promise<Answer>): Promise<Answer> {
  givenId = id
  return work().finally(() => (givenId = null))
}

function change(method: string, address: string, body: unknown, asked: string): Promise<Response> {
  const id = givenId ?? changeIds.get(asked) ?? randomId()
  changeIds.set(asked, id)
  const init = { method, headers: { 'idempotency-key': id } }
  if (body instanceof Blob) return request(address, { ...init, body }, changeMs + body.size / bytesPerMs)
  return request(address, { ...init, body: body === undefined ? null : JSON.stringify(body) }, changeMs)
}

/** The association names a refusal by `error` and `message`, and the meeting door by `code` and `text`. */
type RefusalData = Partial<
  Record<'error' | 'message' | 'code' | 'text', string> & { values: Values; stored: FormFields }
>

/** Asks the server. A `Blob` is sent as it is, any other body as JSON. The answer is JSON, or a `Blob`. Throws `Refused`. */
export async function send(
  method: string,
  address: string,
  body?: unknown,
  advanceKnown = false,
): Promise<unknown> {
  // Without `advanceKnown=false` the server would make some changes under votes in advance unasked.
  const query = address.startsWith(`${location.pathname}/api/`)
    ? `${address.includes('?') ? '&' : '?'}advanceKnown=${advanceKnown}`
    : ''
  const asked = JSON.stringify([method, address, body])
  let response: Response
  let answer: unknown
  try {
    response = await (method === 'GET' ? read(address) : change(method, address + query, body, asked))
    const type = response.headers.get('content-type') ?? ''
    if (type === 'application/octet-stream') answer = await response.blob()
    else answer = type.includes('json') ? await response.json() : null
  } catch {
    throw new Refused('unreachable')
  }
  if (response.ok && answer !== null) {
    // A page renews its pass by itself, and that changes nothing.
    if (address.endsWith('/pass')) changeIds.delete(asked)
    else if (method !== 'GET') changeIds.clear()
    return answer
  }
  const { code, text, error = code, message = text, values, stored } = (answer ?? {}) as RefusalData
  if (
    error === 'advanceAffected' &&
    (await askAboutAdvance(values ?? {}, address.includes('/api/meetings/')))
  )
    return await send(method, address, body, true)
  if (error === 'signedOut') dispatchEvent(new Event(signedOut))
  throw new Refused(error ?? (response.status === 500 ? 'failed' : 'unreachable'), values, message, stored)
}

/** Asks a route of the API, such as `call('GET', '/members')`. */
export const call = <Method extends ApiMethod, Path extends ApiPath<Method>>(
  method: Method,
  path: Path,
  ...[body]: ApiBody<Method, Path>
): Promise<ApiAnswer<Method, Path>> =>
  send(method, addressOf<Method>(path), body) as Promise<ApiAnswer<Method, Path>>

/** The addresses with which this page acts at the meeting door. They end with the session. */
const passes = new Map<number, string>()

/** Asks a route of the meeting door. With a body it is a change. */
export async function callWithPass<Path extends PassPath>(
  meeting: number,
  path: Path,
  ...[body]: PassBody<Path>
): Promise<PassAnswer<Path>> {
  const pass = passes.get(meeting) ?? (await call('POST', `/meetings/${meeting}/pass`)).path
  passes.set(meeting, pass)
  try {
    return (await send(body ? 'POST' : 'GET', `.${pass}/${path}`, body)) as PassAnswer<Path>
  } catch (error) {
    // Asking for a new pass finds out whether the session has ended.
    if (error instanceof Refused && error.code === 'unreachable') passes.delete(meeting)
    throw error
  }
}

type Catalogue = { has(key: string): boolean }

/** Words an error by the text `refused.CODE` of `own`, or else of the page. */
export function explain(error: unknown, own?: Catalogue): string {
  if (!(error instanceof Refused)) {
    reportError(error)
    return t('refused.failed')
  }
  const key = `refused.${error.code}`
  const texts = [own, t].find((one) => one?.has(key)) as ((key: string, values: Values) => string) | undefined
  return texts?.(key, error.values) ?? error.message
}

export type Loaded<Data> = {
  data: Data | null
  fault: string | null
  /** Whether the first answer for this path is still to come. `data` may be that of the path before. */
  isLoading: boolean
  reload: () => Promise<void>
}

type UseAnswer = {
  <Path extends ApiPath<'GET'>>(path: Path): Loaded<ApiAnswer<'GET', Path>>
  <Data>(name: string, get: () => Promise<Data>): Loaded<Data>
}

function useData<Data>(
  path: string,
  get = () => call('GET', path as ApiPath<'GET'>) as Promise<Data>,
): Loaded<Data> {
  const [state, set] = useState<Pick<Loaded<Data>, 'data' | 'fault'> & { path?: string }>({
    data: null,
    fault: null,
  })
  const latest = useRef(0)
  // An action may call `reload` after the path has changed.
  const wanted = useRef({ path, get })
  wanted.current = { path, get }
  const reload = useCallback(async () => {
    const { path, get } = wanted.current
    const turn = ++latest.current
    try {
      const data = await get()
      if (turn === latest.current) set({ data, fault: null, path })
    } catch (error) {
      if (turn === latest.current) set(({ data }) => ({ data, fault: explain(error), path }))
    }
  }, [path])
  useEffect(() => {
    const look = (): void => void (document.hidden || reload())
    void reload()
    document.addEventListener('visibilitychange', look)
    return () => document.removeEventListener('visibilitychange', look)
  }, [reload])
  return { data: state.data, fault: state.fault, isLoading: state.path !== path, reload }
}

/** Gets a route's answer, and again on `reload` and when the person returns to the tab. With `get`, `path` only names it. */
export const useAnswer: UseAnswer = useData

/** Like `useAnswer`, and the section is drawn only when the answer is there. Use this unless the answer has a box of fixed size. */
export const useLoaded: UseAnswer = <Data>(path: string, get?: () => Promise<Data>) => {
  const loaded = useData(path, get)
  useAwaiting(loaded.data === null && loaded.fault === null)
  return loaded
}

export type Action = { run: (work: () => Promise<unknown>) => void; isBusy: boolean; fault: string | null }

/** Runs one piece of work at a time, so that a double click does it once, and keeps the words for its failure. */
export function useAction(own?: Catalogue): Action {
  const [state, set] = useState<Omit<Action, 'run'>>({ isBusy: false, fault: null })
  const isRunning = useRef(false)
  const run = (work: () => Promise<unknown>): void => {
    if (isRunning.current) return
    isRunning.current = true
    set({ isBusy: true, fault: null })
    const end = (fault: string | null): void => {
      isRunning.current = false
      set({ isBusy: false, fault })
    }
    work().then(
      () => end(null),
      (error: unknown) => end(explain(error, own)),
    )
  }
  return { ...state, run }
}
