import { Hono, type MiddlewareHandler } from 'hono'
import { addProgramRoutes } from './v1/routes.ts'
import type { TransactionSql } from 'postgres'
import { privateHeaders } from '../../edge/html/document.ts'
import { refuseRequest } from '../../edge/http/notice.ts'
import type { Edge } from '../../hub/door.ts'
import type { AssociationConfig } from '../flags.ts'
import { joinRoutes } from './join/join.ts'
import type { ApiDeps } from './api.ts'
import { answerRefusal } from './refusals.ts'
import { fromOwnPage, mailLink, requireOrganiser, signIn, signOut } from './session.ts'
import { copyNotice } from '../../secretariat/copy-notice.ts'
import { addRoutes } from '../../access/route.ts'
import { organiserTable } from './table.ts'
import { resultTable } from './join/result-page.ts'
import { prepareFooter } from './join/footer.ts'
import { legalPages } from './join/legal-pages.ts'
import { signInTable } from './join/sign-in.ts'
import { describeProvider } from '../sign-in/upkeep.ts'
import { describeMailServer } from '../mail/mail-server.ts'

/** The organiser's page, and its API. */
export function organiseRoutes(edge: Edge, config: AssociationConfig, isServed: () => boolean): Hono {
  const transaction = <T>(work: (tx: TransactionSql) => Promise<T>): Promise<T> =>
    edge.retrier()(() => edge.sql.begin(work))
  const deps: ApiDeps = { ...edge, config, transaction }

  const served: MiddlewareHandler = async (c, next) => {
    if (isServed()) return await next()
    return (await edge.databaseAnswers())
      ? refuseRequest(c, 404, 'this server has no pages for organisers')
      : refuseRequest(c, 503, 'the database does not answer')
  }
  const withFooter: MiddlewareHandler = (c, next) => served(c, () => prepareFooter(c, edge.sql).then(next))
  const app = new Hono()
  app.onError((error, c) => answerRefusal(error, c, edge))
  app.get('/organise', served, edge.page('organise'))
  for (const path of ['/organise/session', '/organise/link', '/organise/api/*'])
    app.use(path, served, keepPrivate, fromOwnPage(deps))
  app.get('/organise/session', async (c) =>
    c.json({ provider: describeProvider(config), canMail: (await describeMailServer(edge.sql)) !== null }),
  )
  app.post('/organise/session', (c) => signIn(c, deps))
  app.delete('/organise/session', (c) => signOut(c, deps))
  app.post('/organise/link', (c) => mailLink(c, deps))
  addRoutes(app, '/organise/api', organiserTable, deps)
  app.all('/organise/api/*', async (c) => {
    await requireOrganiser(c, deps)
    return await c.notFound()
  })
  app.route('/', legalPages(deps, withFooter, isServed))
  app.route(
    '/',
    joinRoutes(deps, async (c, next) => (await copyNotice(c, edge)) ?? (await withFooter(c, next)), isServed),
  )
  if (config.provider) addRoutes(app, '', signInTable, { ...deps, provider: config.provider }, withFooter)
  addRoutes(app, '', resultTable, deps, withFooter)
  app.use('/api/v1/*', served, keepPrivate)
  addProgramRoutes(app, deps)
  return app
}

const keepPrivate: MiddlewareHandler = async (c, next) => {
  await next()
  for (const [name, value] of Object.entries({ ...privateHeaders, 'cache-control': 'no-store' }))
    c.header(name, value)
}
