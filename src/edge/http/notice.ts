import type { Context } from 'hono'
import type { ContentfulStatusCode } from 'hono/utils/http-status'
import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/notices.json' with { type: 'json' }
import { type Language, languages } from '../../texts/languages.ts'
import { brandOf } from '../branding/brand.ts'
import { brandingStyle, noticeHeader } from '../branding/branding.ts'
import { commonStyle, documentHeaders, inlinePolicy } from '../html/document.ts'
import { preferredLanguage } from './language.ts'
import { beginning, ending, saying } from '../html/html.ts'
import { type Markup, markup } from '../html/markup.ts'

type Told = readonly [title: string, text: string]
export type InLanguages = (language: Language) => Told

/** The statuses for which browsers are shown a notice, instead of the short text that programs get. */
type Status = 403 | 404 | 421 | 426 | 429 | 500 | 503

const textsIn = catalogue('notices', english)

export const noticeOf =
  (name: Status | 'home' | 'copy' | 'ownLink'): InLanguages =>
  (language) => [textsIn(language)(`${name}.title`), textsIn(language)(`${name}.text`)]

/** Answers a refused request: with a page in the client's language if it accepts HTML, otherwise with `text`. */
export function refuseRequest(
  c: Context,
  status: Status,
  text: string,
  headers: Readonly<Record<string, string>> = {},
): Response {
  return respondWithNotice(c, status, noticeOf(status), text, headers)
}

/** Whether a browser is going to show the answer in its window. */
export const isNavigation = (c: Context): boolean =>
  c.req.method === 'GET' && (c.req.header('accept') ?? '').includes('text/html')

/** Every browser names this type when it follows a link or sends a form. Programs do not. */
export const isBrowser = (c: Context): boolean =>
  (c.req.header('accept') ?? '').includes('application/xhtml+xml')

/** Puts a notice in place of a refusal in JSON, if a person has come to an address for programs. */
export function spareFromJson(c: Context): void {
  const { status } = c.res
  // Reading the headers makes the adapter build them, so the status comes first.
  if (status < 400 || !c.res.headers.get('content-type')?.startsWith('application/json')) return
  // Some libraries accept HTML unless they are told otherwise. A browser sends no token by itself.
  if (!isNavigation(c) || /^bearer /i.test(c.req.header('authorization') ?? '')) return
  const name = status === 429 || status === 503 ? status : status >= 500 ? 500 : 426
  const notice = respondWithNotice(c, status as ContentfulStatusCode, noticeOf(name), '', {})
  // Hono would copy the former answer's headers over those of the notice.
  c.res = undefined
  c.res = notice
}

/** Like `refuseRequest`, for any status; `more` is shown below the text. */
export function respondWithNotice(
  c: Context,
  status: ContentfulStatusCode,
  told: InLanguages,
  text: string,
  headers: Readonly<Record<string, string>>,
  more: (language: Language) => Markup | null = () => null,
): Response {
  const vary = { vary: 'accept, accept-language' }
  if (!isNavigation(c)) return c.text(`${text}\n`, status, { ...headers, ...vary })
  const language = preferredLanguage(c.req.header('accept-language') ?? '', languages)
  const brand = brandOf(c)
  const [title, words] = told(language)
  const style = look + brandingStyle(brand)
  const body = markup`${noticeHeader(brand)}<main>\n${saying(title, words)}${more(language)}</main>\n`
  return c.body(beginning(language, title, style) + body.text + ending, status, {
    ...headers,
    ...documentHeaders(inlinePolicy(style)),
    'content-language': language,
    ...vary,
  })
}

const look = `${commonStyle}
main { max-width: 41rem; margin: 0 auto; padding: 12vh 1.5rem 4rem; font-size: 1.0625rem; }
h1 { font-size: 1.75rem; font-weight: 650; line-height: 1.2; letter-spacing: -.01em; text-wrap: balance; }
main p { margin-top: .6rem; color: var(--soft); }
ul + p { margin-top: 2rem; }
ul { margin-top: .6rem; border-top: 1px solid var(--line); }
li { border-bottom: 1px solid var(--line); }
li a { display: block; padding: .6rem 0; text-underline-offset: .2em; }
`
