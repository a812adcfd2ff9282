import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdir, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { AwsClient } from 'aws4fetch'
import { freePort } from '../../demo/port.ts'
import { startBroker } from './broker.ts'
import { currentRuntime } from './server.ts'

export const [login, password] = ['club', 'correct-horse/staple']

/** rclone serves `files` by WebDAV over TLS. `env` makes a server trust it. */
export async function startWebdav() {
  let ca = ''
  const broker = await startBroker({
    command: 'rclone',
    startMs: 20_000,
    async prepare({ folder, port }) {
      await mkdir(join(folder, 'root', 'our backups'), { recursive: true })
      const [cert, key] = [join(folder, 'cert.pem'), join(folder, 'key.pem')]
      // Deno does not accept an authority's certificate as that of a server.
      const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=webdav
        -addext subjectAltName=IP:127.0.0.1 -addext basicConstraints=CA:FALSE`
      execFileSync('openssl', [...request.split(/\s+/), '-keyout', key, '-out', cert], { stdio: 'pipe' })
      ca = cert
      const settings = {
        addr: `127.0.0.1:${port}`,
        user: login,
        pass: password,
        cert,
        key,
        'dir-cache-time': '0s',
      }
      return {
        args: [
          'serve',
          'webdav',
          'root',
          ...Object.entries(settings).map(([name, value]) => `--${name}=${value}`),
        ],
      }
    },
  })
  return Object.assign(broker, {
    url: `https://127.0.0.1:${broker.port}/our backups`,
    files: join(broker.folder, 'root', 'our backups'),
    // With Node's variable, Deno's https would ask for a further permission.
    env: { [currentRuntime() === 'deno' ? 'DENO_CERT' : 'NODE_EXTRA_CA_CERTS']: ca },
  })
}

/** SeaweedFS with one bucket. It checks signatures. */
export async function startS3() {
  const broker = await startBroker({
    command: 'weed',
    startMs: 90_000,
    async prepare({ folder, port }) {
      const identity = {
        name: login,
        credentials: [{ accessKey: login, secretKey: password }],
        actions: ['Admin'],
      }
      await writeFile(join(folder, 's3.json'), JSON.stringify({ identities: [identity] }))
      const args = [
        'server',
        '-dir=.',
        '-ip=127.0.0.1',
        '-master.telemetry=false',
        '-master.volumeSizeLimitMB=64',
        '-volume.max=20',
      ]
      args.push(
        '-s3',
        '-s3.config=s3.json',
        '-s3.port.iceberg=0',
        '-s3.localSocket=s3.sock',
        '-filer.localSocket=filer.sock',
      )
      for (const part of ['master', 'volume', 'filer', 's3'])
        args.push(
          `-${part}.port=${part === 's3' ? port : await freePort()}`,
          `-${part}.port.grpc=${await freePort()}`,
        )
      return { args }
    },
  })
  const url = `http://127.0.0.1:${broker.port}/bucket`
  const client = new AwsClient({
    accessKeyId: login,
    secretAccessKey: password,
    service: 's3',
    region: 'eu-1',
  })
  async function ask(method: string, path: string, body?: string): Promise<Buffer> {
    const response = await client.fetch(url + path, { method, body })
    assert.ok(response.ok, `${method} ${path}: ${response.status}`)
    return Buffer.from(await response.arrayBuffer())
  }
  await ask('PUT', '')
  return Object.assign(broker, { url, ask })
}
