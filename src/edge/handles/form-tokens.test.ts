import assert from 'node:assert/strict'
import { test } from 'node:test'
import { markup } from '../html/markup.ts'
import { addFormTokens, withFormTokens } from './form-tokens.ts'

test('each action gets the token before its fragment, and keeps its query', () => {
  const withToken = (action: string, search = ''): string | undefined =>
    /"(.*)"/.exec(withFormTokens(markup`<button formaction="${action}">`.text, 'T', search))?.[1]
  assert.equal(withToken('minutes.write', '?form=short'), 'minutes.write?token=T')
  assert.equal(withToken('?list=h&to=motion#motion'), '?list=h&#38;to=motion&amp;token=T#motion')
  assert.equal(withToken('#invited'), '?token=T#invited')
  assert.equal(withToken('#invited', '?to=teller&token=old'), '?to=teller&amp;token=T#invited')
})

test('what somebody has typed gets no token', () => {
  const { text } = markup`<p>${'<form action="x">'}</p><button value="${'" formaction="x'}">`
  assert.equal(withFormTokens(text, 'T', ''), text)
})

test('a page may be cut anywhere', async () => {
  const bytes = new TextEncoder().encode('<p>Zoë</p><form method="post" action="minutes">\n')
  const body = ReadableStream.from(Array.from(bytes, (byte) => Uint8Array.of(byte)))
  const page = await addFormTokens(new Response(body), 'T', '').text()
  assert.equal(page, '<p>Zoë</p><form method="post" action="minutes?token=T">\n')
})
