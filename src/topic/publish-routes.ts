import { Hono } from 'hono'
import { readBodyText } from '../edge/http/request-body.ts'
import { parseObject } from '../hub/json.ts'
import { isRejection } from '../hub/rejection.ts'
import type { Rights } from './access.ts'
import { parsePublication } from './protocol.ts'
import { answer, tokenOf, type TopicRouteDeps } from './requests.ts'
import type { TopicService } from './service.ts'
import { NotPublished } from './source.ts'

const path = '/topics/publish'
const maxBytes = 64 * 1024

/** The context of an authorized publish request. */
type Known = { Variables: { serving: TopicService; rights: Rights } }

/**
 * `POST /topics/publish`: applications publish `{"topic", "body"}` to the bus. It always requires a token.
 */
export function publishRoutes({ service }: TopicRouteDeps): Hono<Known> {
  const app = new Hono<Known>()
  app.post(
    path,
    // Authorize first, so that the body of a refused request is never read.
    async function known(c, next) {
      const serving = service()
      if (!serving) return answer(c, 503, 'the topics are not served here now')
      if (!serving.access.wantsToken)
        return answer(
          c,
          403,
          'nobody can publish by this before the server has a key for tokens (-topic-jwtkey)',
        )
      const token = tokenOf(c)
      const rights = token === null ? null : await serving.access.rightsOf(token)
      if (!rights) {
        c.header('www-authenticate', 'Bearer')
        return answer(c, 401, token === null ? 'a token is missing' : 'the token is not good, or no longer')
      }
      c.set('serving', serving)
      c.set('rights', rights)
      return await next()
    },
    async function publish(c) {
      const { topics, access } = c.get('serving')
      const text = await readBodyText(c, maxBytes, 'trusted')
      if (text === null) return answer(c, 413, `at most ${maxBytes} bytes`)
      const json = parseObject(text)
      const publication = isRejection(json) ? json : parsePublication(json, text)
      if (isRejection(publication)) return answer(c, 400, publication.text)
      if (!access.mayPublish(c.get('rights'), publication.topic))
        return answer(c, 403, 'this token, or the server, does not allow this topic')
      try {
        await topics.publish(publication.topic, publication.body)
        return answer(c, 200, 'published')
      } catch (error) {
        if (!(error instanceof NotPublished)) throw error
        return answer(c, error.again ? 503 : 403, error.message)
      }
    },
  )
  return app
}
