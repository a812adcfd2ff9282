import { Hono } from 'hono'
import { importKey } from '../edge/tokens/jwt.ts'
import type { DoorCode, DoorHub } from '../hub/door.ts'
import { Budget } from './budget.ts'
import type { DocumentStats, Log } from './events.ts'
import type { DocumentConfig } from './flags.ts'
import { DocumentHub } from './hub.ts'
import { documentPath, documentRoutes } from './routes.ts'

/** Limit of client messages queued at the document door, in bytes. */
const maxHeldBytes = 512 * 1024 * 1024
/** A slightly oversized message gets an answer; a much longer one ends its connection. */
const frameSlack = 64 * 1024

/** One budget for the whole process: connections outlive a hub whose lease is lost. */
const heldByClients = new Budget(maxHeldBytes)

export type Hub = DoorHub<DocumentStats> & { readonly documents: DocumentHub }

export const documentCode: DoorCode<'one owner a room', DocumentConfig, Hub> = {
  async open(node, config, { epoch, onFenced, nodes }) {
    const { jwtKey, webhook, credentials } = config
    const log: Log = node.log
    const documents = new DocumentHub(epoch, {
      ...node,
      ...config,
      jwtKey: jwtKey && (await importKey(jwtKey)),
      webhook: webhook === null ? null : { url: webhook, user: '', password: '', ...credentials },
      budget: heldByClients,
      onFenced,
      nodes,
    })
    return {
      documents,
      stats: () => ({ ...documents.stats(), heldBytes: heldByClients.bytes }),
      trouble: () => null,
      announce: () => log({ level: 'info', event: 'documentsServing' }),
      drain: () => documents.drain(),
      close: () => documents.close(),
    }
  },

  routes(edge, config, hub) {
    const app = new Hono()
    app.route(
      '/',
      documentRoutes({
        ...edge,
        ...config,
        origins: () => config.origins,
        budget: heldByClients,
        hub: () => hub()?.documents ?? null,
      }),
    )
    // The URL fragment selects the sketch.
    app.get('/document/demo', edge.page('sketch'))
    app.route('/document', edge.module('document'))
    return app
  },

  maxFrames: ({ maxMessage }) => [{ path: documentPath, max: maxMessage + frameSlack }],
}
