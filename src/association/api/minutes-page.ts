import type { Context } from 'hono'

/** Where a redirect to the minutes leads. Without `form` they come in full, as programs expect. */
export const minutesPage = (c: Context): string =>
  c.req.query('form') === 'short' ? 'minutes?form=short' : 'minutes'
