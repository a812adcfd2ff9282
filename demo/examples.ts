import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { freePort } from './port.ts'

type Examples = Readonly<{
  host: string
  /** The address of Plenum, which takes the place of the examples' own. */
  server: string
  signal: AbortSignal
}>

/** Serves the folder `examples` from an origin of its own, as an application would. Returns that origin. */
export async function serveExamples({ host, server, signal }: Examples): Promise<string> {
  const port = await freePort()
  const site = createServer(({ url = '' }, response) => {
    if (!/^\/[a-z]+\.html$/.test(url)) return void response.writeHead(404).end()
    readFile(new URL(`../examples${url}`, import.meta.url), 'utf8').then(
      (page) =>
        response
          .writeHead(200, { 'content-type': 'text/html' })
          .end(page.replaceAll('https://plenum.example.org', server)),
      () => response.writeHead(404).end(),
    )
  })
  await once(site.listen({ host, port, signal }), 'listening')
  return `http://${host}:${port}`
}
