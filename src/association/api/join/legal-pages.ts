// The privacy notice and the imprint. Anybody may read them, and their addresses hold no key.
import { Hono, type MiddlewareHandler } from 'hono'
import { markup } from '../../../edge/html/markup.ts'
import { legalKinds } from '../../data.ts'
import { helpTextsIn, readLegalKinds, readLegalTexts } from '../../legal.ts'
import { readSettings } from '../../settings.ts'
import type { ApiDeps } from '../api.ts'
import { headerOf, showPage } from './join-pages.ts'
import { textsFor } from './join-steps.ts'
import { withLinks } from '../../with-links.ts'

export function legalPages({ sql }: ApiDeps, served: MiddlewareHandler, isServed: () => boolean): Hono {
  const app = new Hono()
  // The meeting's page asks on every server, and must get no error where the texts cannot be had.
  app.get('/help/legal.json', async (c) => {
    const kinds = isServed() ? await readLegalKinds(sql).catch(() => []) : []
    return c.json(kinds, 200, { 'cache-control': 'no-store' })
  })
  for (const kind of legalKinds)
    app.get(`/help/${kind}`, served, async (c) => {
      const text = (await readLegalTexts(sql))[kind]
      if (text === '') return await c.notFound()
      const { name, language } = await readSettings(sql)
      const t = textsFor(c, language)
      const title = helpTextsIn(t.language)(kind)
      const body = markup`<p class="written" dir="auto" lang="${language}">${withLinks(text)}</p>`
      return showPage(c, t, 200, { title, header: headerOf(name, title), body })
    })
  return app
}
