import { once } from 'node:events'
import { createServer } from 'node:http'
import { html } from 'hono/html'
import { chooseWords } from '../src/meeting/documents/record/words.ts'
import type { Language } from '../src/texts/languages.ts'
import { inLanguage } from './language.ts'
import { freePort } from './port.ts'

type Entrance = Readonly<{
  host: string
  /** The address of the server, to which visitors are sent on. */
  server: string
  /** The path of a member's page. */
  seat: string
  onVisit: (language: Language) => Promise<void>
  signal: AbortSignal
}>

export const phonePath = '/phone'

/** A browser opens a window of a phone's size only after a click. */
const phonePage = async (seat: string, language: Language): Promise<string> =>
  String(
    await html`<!doctype html>
      <html lang="${language}">
        <meta name="viewport" content="width=device-width" />
        <title>Plenum</title>
        <body style="font: 1.5rem system-ui; margin: 30vh 1rem; text-align: center">
          <a href="${seat}" onclick="return !window.open(this.href, 'phone', 'width=390,height=760')">
            ${inLanguage(language, 'Open a member’s phone beside the desk')}
          </a>
        </body>
      </html>`,
  )

/**
 * The sample club is made before any browser has come. So the printed links lead through this server, which learns the
 * browser's language and sends it on. Returns its address.
 */
export async function openEntrance({ host, server, seat, onVisit, signal }: Entrance): Promise<string> {
  const port = await freePort()
  const entrance = createServer(({ url = '/', headers }, response) => {
    const { language } = chooseWords(headers['accept-language'] ?? '')
    const answer = async (): Promise<void> => {
      if (url === phonePath) {
        response.setHeader('content-type', 'text/html; charset=utf-8')
        return void response.end(await phonePage(server + seat, language))
      }
      if (headers.accept?.includes('text/html')) await onVisit(language)
      response.writeHead(302, { location: server + (url.startsWith('/') ? url : '/') }).end()
    }
    answer().catch((error: unknown) => response.writeHead(500).end(String(error)))
  })
  await once(entrance.listen({ host, port, signal }), 'listening')
  return `http://${host}:${port}`
}
