import { get } from 'node:http'
import { get as getSecurely } from 'node:https'
import type { Config } from './settings/config.ts'
import type { ListenAddress } from '../edge/network/address.ts'
import { describeAddress, reachable } from '../edge/network/listen.ts'
import type { Outcome } from '../hub/door.ts'

const healthTimeoutMs = 5000

/** `plenum health`: asks the server that listens at the configured address whether it is ready. */
export async function runHealth(config: Config): Promise<Outcome> {
  const address: ListenAddress = config.adminListen ?? config.listen
  const where =
    address.type === 'unix'
      ? { socketPath: address.path }
      : { host: reachable(address.host), port: address.port }
  // The certificate is not verified: it names no local address, and nothing secret is exchanged.
  const secured = (config.tls ?? config.domain) !== null && config.adminListen === null
  const options = { ...where, path: '/readyz', timeout: healthTimeoutMs }
  const ask = secured ? getSecurely : get
  const place = `${config.adminListen ? '-adminlisten' : '-listen'} ${describeAddress(address)}`
  if (address.type === 'tcp' && address.port === 0)
    return {
      text: `no answer: with ${place} the system chooses a port: the server's log has it, in "started"; give it here`,
      ok: false,
    }
  return await new Promise((resolve) => {
    const no = (text: string): void => resolve({ text, ok: false })
    const request = ask({ ...options, ...(secured ? { rejectUnauthorized: false } : {}) }, (response) => {
      let text = ''
      response.setEncoding('utf8')
      response.on('data', (chunk: string) => (text += chunk))
      response.on('end', () => {
        const said = text.trim()
        if (response.statusCode !== 404) return resolve({ text: said, ok: response.statusCode === 200 })
        no(
          `no answer about health at ${place} (404): ${config.adminListen ? 'something else listens there' : 'a server with -adminlisten answers there; give it here too (-adminlisten, PLENUM_ADMINLISTEN or -config)'}`,
        )
      })
    })
    request.on('timeout', () => request.destroy(new Error('no answer in time')))
    request.on('error', (error) => no(`no answer: ${explainSilence(error, place)}`))
  })
}

/**
 * Adds a hint to a failed health request to `place`. Keeps the original message, which has the resolved
 * address.
 */
function explainSilence(error: Error & { code?: string }, place: string): string {
  const hints: Readonly<Record<string, string>> = {
    ECONNREFUSED: 'nobody listens',
    EPROTO: 'it has no certificate yet, or speaks no TLS: see "plenum check"',
    ENOENT: 'there is no such socket, is the server up?',
    EACCES: "whoever runs this has no right to that socket: as root, or as the service's user",
  }
  const hint = hints[error.code ?? '']
  return hint ? `${hint} (${place}): ${error.message}` : error.message
}
