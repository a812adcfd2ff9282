import type { HttpBindings } from '@hono/node-server'
import * as v from 'valibot'
import { BackupRefused } from '../../db/backup/backup.ts'
import { readUpkeep } from '../home/needs.ts'
import { requireDownloadable } from '../invitations/mails-only.ts'
import { logLinks } from '../../secretariat/keys/log.ts'
import { Refusal } from '../refusal.ts'
import { streamedAnswer } from './api.ts'
import { type ApiRequest, route } from './route.ts'
import { forgetRestores } from '../../db/backup/restored.ts'

async function* piecesOf(stream: ReadableStream<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield* stream
}

async function downloadBackup(request: ApiRequest): Promise<Response> {
  const { c, caller, backup, transaction } = request
  const stream = await backup().catch((error: unknown) => {
    if (!(error instanceof BackupRefused)) throw error
    throw new Refusal(409, 'noBackup', error.message, { reason: error.message })
  })
  const { socket } = (c.env as HttpBindings).incoming
  try {
    const organiser = caller.name
    await transaction(async (tx) => {
      await requireDownloadable(tx)
      await logLinks(tx, { action: 'backup', meeting: null, member: null, organiser })
    })
    if (socket.destroyed) throw new Refusal(400, 'unreachable', 'the request broke off')
  } catch (error) {
    await stream.cancel()
    throw error
  }
  return streamedAnswer(request, 'backup', piecesOf(stream), { 'content-type': 'application/octet-stream' })
}

export const backupRoutes = [
  route({
    method: 'GET',
    path: '/upkeep',
    summary: 'Gives the state of the disk, the backups and the signing key.',
    allows: ['administrator'],
    handle: (request) => readUpkeep(request),
  }),
  route({
    method: 'POST',
    path: '/upkeep/real',
    summary: 'Says that a restored copy is the real server.',
    allows: ['administrator'],
    log: 'madeReal',
    repeatable: 'The server is the real one by then.',
    async handle({ transaction, upkeep }) {
      await transaction((tx) => upkeep.confirmReal(tx))
    },
  }),
  route({
    method: 'DELETE',
    path: '/upkeep/restored',
    summary: 'Ends the notice about a restore.',
    allows: ['administrator'],
    log: 'restoreSeen',
    async handle({ transaction }) {
      await transaction(forgetRestores)
    },
  }),
  route({
    method: 'POST',
    path: '/upkeep/key',
    summary: 'Accepts a new signing key in place of a lost one.',
    allows: ['administrator'],
    log: 'keyAccepted',
    repeatable: 'The key is accepted by then.',
    async handle({ upkeep }) {
      await upkeep.acceptKey()
    },
  }),
  route({
    method: 'PUT',
    path: '/upkeep/deleted',
    summary: "Confirms that the backups with a finished vote's secrets are gone from a place.",
    allows: ['administrator'],
    log: 'backupsDeleted',
    body: v.strictObject({ place: v.picklist(['local', 'offsite']) }),
    async handle({ body, transaction, upkeep }) {
      await transaction((tx) => upkeep.confirmDeleted(tx, body.place))
    },
  }),
  // Not GET: the answer to a HEAD is never read, and would keep the backup's connection.
  route({
    method: 'POST',
    path: '/backup',
    summary: 'Downloads a backup.',
    allows: ['administrator'],
    log: 'backupMade',
    repeatable: 'It only reads.',
    handle: downloadBackup,
  }),
] as const
