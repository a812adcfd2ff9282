import type { HttpBindings } from '@hono/node-server'
import { BackupRefused } from '../../db/backup/backup.ts'
import { streamOf } from '../../edge/http/body.ts'
import { stackOf } from '../../edge/log/log.ts'
import type { Log } from '../events.ts'
import { readUpkeep } from '../home/needs.ts'
import { requireDownloadable } from '../invitations/mails-only.ts'
import { logLinks } from '../../secretariat/keys/log.ts'
import { Refusal } from '../refusal.ts'
import { type Api, type ApiDeps, newApi } from './api.ts'
import { forgetRestores } from '../../db/backup/restored.ts'

async function* piecesOf(stream: ReadableStream<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield* stream
}

export function backupRoutes(deps: ApiDeps): Api {
  const { backup, upkeep, transaction, connectionLimits } = deps
  const log: Log = deps.log
  const api = newApi()
  api.get('/upkeep', async (c) => c.json(await readUpkeep(deps)))
  api.post('/upkeep/real', async (c) => {
    await transaction((tx) => upkeep.confirmReal(tx))
    return c.json({})
  })
  api.delete('/upkeep/restored', async (c) => {
    await transaction(forgetRestores)
    return c.json({})
  })
  api.post('/upkeep/key', async (c) => {
    await upkeep.acceptKey()
    return c.json({})
  })
  // Not GET: the answer to a HEAD is never read, and would keep the backup's connection.
  api.post('/backup', async (c) => {
    const stream = await backup().catch((error: unknown) => {
      if (!(error instanceof BackupRefused)) throw error
      throw new Refusal(409, 'noBackup', error.message, { reason: error.message })
    })
    const { socket } = (c.env as HttpBindings).incoming
    try {
      const organiser = c.var.organiser.name
      await transaction(async (tx) => {
        await requireDownloadable(tx)
        await logLinks(tx, { action: 'backup', meeting: null, member: null, organiser })
      })
      if (socket.destroyed) throw new Refusal(400, 'unreachable', 'the request broke off')
    } catch (error) {
      await stream.cancel()
      throw error
    }
    const body = streamOf(piecesOf(stream), {
      onRead: () => connectionLimits.requested(socket),
      // Abort the response, so that nobody mistakes a part for a whole backup.
      onError(error) {
        log({ level: 'error', event: 'unexpected', where: 'backup', error: stackOf(error) })
        socket.destroy()
      },
    })
    return c.body(body, 200, { 'content-type': 'application/octet-stream' })
  })
  return api
}
