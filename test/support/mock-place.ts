import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http'
import { buffer } from 'node:stream/consumers'

type Answer = { status: number; body?: string | Buffer; headers?: Record<string, string> }

export const s3Error = (status: number, code: string, message: string): Answer => ({
  status,
  body: `<Error><Code>${code}</Code><Message>${message}</Message></Error>`,
})

/** A folder that answers as WebDAV with a trash bin, and as a bucket with versions. `fault` may answer in its place. */
export async function openMockPlace(t: { after: (end: () => unknown) => void }) {
  const place = {
    url: '',
    files: new Map<string, Buffer>(),
    /** What deleting has left behind, by version. */
    hidden: new Map<string, { tag: string; name: string }>(),
    /** How many versions a listing has at most. */
    pageSize: 1000,
    fault: (_request: IncomingMessage): Answer | false => false,
  }
  const { files, hidden } = place

  function answer({ method, url, headers }: IncomingMessage, body: Buffer): Answer {
    const { pathname, searchParams } = new URL(url, place.url)
    const name = pathname.split('/')[2]
    if (searchParams.has('versions')) {
      const entry = (tag: string, key: string, id: string, isLatest: boolean) =>
        `<${tag}><Key>${key}</Key><VersionId>${id}</VersionId><IsLatest>${isLatest}</IsLatest></${tag}>`
      const entries = [
        ...Array.from(files.keys(), (key) => entry('Version', key, 'latest', true)),
        ...Array.from(hidden, ([id, one]) => entry(one.tag, one.name, id, one.tag === 'DeleteMarker')),
      ]
      const from = Number(searchParams.get('key-marker'))
      const next = from + place.pageSize
      const more = `<IsTruncated>true</IsTruncated><NextKeyMarker>${next}</NextKeyMarker>`
      return { status: 200, body: (next < entries.length ? more : '') + entries.slice(from, next).join('') }
    }
    if (!name) return { status: 200, body: Array.from(files.keys(), (key) => `<Key>${key}</Key>`).join('') }
    if (method === 'GET') return { status: files.has(name) ? 200 : 404, body: files.get(name) }
    if (method === 'PUT') files.set(name, body)
    else if (method === 'MOVE')
      files.set(String(headers.destination).split('/').at(-1), files.get(name)).delete(name)
    else if (
      !hidden.delete(searchParams.get('versionId')) &&
      files.delete(name) &&
      !headers['x-nc-skip-trashbin']
    )
      for (const tag of ['Version', 'DeleteMarker']) hidden.set(randomUUID(), { tag, name })
    return { status: 200, headers: { 'x-amz-version-id': 'latest' } }
  }

  async function serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    // As real servers do, it refuses without reading the body.
    const { status, headers, body } = place.fault(request) || answer(request, await buffer(request))
    response.writeHead(status, headers).end(body)
  }

  const server = createServer(
    (request, response) => void serve(request, response).catch(() => response.destroy()),
  )
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.after(() => server.close().closeAllConnections())
  place.url = `http://127.0.0.1:${server.address().port}/bucket`
  return place
}
