import type { Hono } from 'hono'
import { addRoutes } from '../../../access/route.ts'
import { Refusal } from '../../refusal.ts'
import { baseUrl } from '../../settings.ts'
import type { ApiDeps } from '../api.ts'
import { programTable } from './table.ts'

export function addProgramRoutes(app: Hono, deps: ApiDeps): void {
  addRoutes(app, '', programTable, deps)
  app.get('/api/v1/openapi.json', async (c) => {
    const { openApiDocument } = await import('./openapi.ts')
    return c.json(openApiDocument(await baseUrl(deps.sql, deps.config)))
  })
  app.all('/api/v1/*', () => {
    throw new Refusal(404, 'noRoute', 'no route has this method and path: /api/v1/openapi.json lists them')
  })
}
