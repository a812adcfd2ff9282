import { Hono, type MiddlewareHandler } from 'hono'
import type { TransactionSql } from 'postgres'
import { privateHeaders } from '../../edge/html/document.ts'
import { refuseRequest } from '../../edge/http/notice.ts'
import type { Edge } from '../../hub/door.ts'
import type { AssociationConfig } from '../flags.ts'
import { joinRoutes } from './join/join.ts'
import { mailRoutes } from './mail.ts'
import { invitationRoutes } from './invitations.ts'
import { memberRoutes } from './members.ts'
import { type ApiDeps, newApi } from './api.ts'
import { associationRoutes } from './association.ts'
import { backupRoutes } from './backup.ts'
import { decisionRoutes } from './decisions.ts'
import { erasingRoutes } from './erasing.ts'
import { guestRoutes } from './guests.ts'
import { homeRoutes } from './home.ts'
import { meetingRoutes } from './meetings.ts'
import { organiserRoutes } from './organisers.ts'
import { paperRoutes } from './papers.ts'
import { answerRefusal } from './refusals.ts'
import { fromOwnPage, mailLink, signIn, signOut, withSession } from './session.ts'
import { copyNotice } from '../../secretariat/copy-notice.ts'
import { groupRoutes } from './groups.ts'

/** The organiser's page, and its API. Every route that is added to `api` is behind the guards. */
export function organiseRoutes(edge: Edge, config: AssociationConfig, isServed: () => boolean): Hono {
  const transaction = <T>(work: (tx: TransactionSql) => Promise<T>): Promise<T> =>
    edge.retrier()(() => edge.sql.begin(work) as Promise<T>)
  const deps: ApiDeps = { ...edge, config, transaction }

  const api = newApi()
  api.use(withSession(deps))
  api.route('/', associationRoutes(deps))
  api.route('/', homeRoutes(deps))
  api.route('/', memberRoutes(deps))
  api.route('/', groupRoutes(deps))
  api.route('/', invitationRoutes(deps))
  api.route('/', mailRoutes(deps))
  api.route('/', organiserRoutes(deps))
  api.route('/', meetingRoutes(deps))
  api.route('/', guestRoutes(deps))
  api.route('/', paperRoutes(deps))
  api.route('/', decisionRoutes(deps))
  api.route('/', erasingRoutes(deps))
  api.route('/', backupRoutes(deps))

  const served: MiddlewareHandler = async (c, next) => {
    if (isServed()) return await next()
    return (await edge.databaseAnswers())
      ? refuseRequest(c, 404, 'this server has no pages for organisers')
      : refuseRequest(c, 503, 'the database does not answer')
  }
  const app = new Hono()
  app.onError((error, c) => answerRefusal(error, c, edge))
  app.get('/organise', served, edge.page('organise'))
  for (const path of ['/organise/session', '/organise/link', '/organise/api/*'])
    app.use(path, served, keepPrivate, fromOwnPage(deps))
  app.post('/organise/session', (c) => signIn(c, deps))
  app.delete('/organise/session', (c) => signOut(c, deps))
  app.post('/organise/link', (c) => mailLink(c, deps))
  app.route('/organise/api', api)
  app.route(
    '/',
    joinRoutes(deps, async (c, next) => (await copyNotice(c, edge)) ?? (await served(c, next)), isServed),
  )
  return app
}

const keepPrivate: MiddlewareHandler = async (c, next) => {
  await next()
  for (const [name, value] of Object.entries({ ...privateHeaders, 'cache-control': 'no-store' }))
    c.header(name, value)
}
