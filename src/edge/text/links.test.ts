import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findLinks } from './links.ts'

const linked = (text: string) =>
  findLinks(text).flatMap(({ text, href }) => (href === undefined ? [] : [text]))

test('web addresses become links, without the punctuation around them', () => {
  for (const [text, ...links] of [
    ['see https://example.org/a?b=c#d.', 'https://example.org/a?b=c#d'],
    ['(https://example.org/a_(b)), HTTP://EXAMPLE.ORG!', 'https://example.org/a_(b)', 'HTTP://EXAMPLE.ORG'],
    ['“https://example.org”…', 'https://example.org'],
    ['https://example.org/ä/日本', 'https://example.org/ä/日本'],
    ['two: http://a.example\nhttp://b.example:8080/', 'http://a.example', 'http://b.example:8080/'],
  ])
    assert.deepEqual(linked(text ?? ''), links, text)
})

test('nothing else becomes a link', () => {
  for (const text of [
    'javascript:alert(1)',
    'data:text/html,<script>alert(1)</script>',
    'JaVaScRiPt://https.example/%0aalert(1)',
    'file:///etc/passwd',
    'https://',
    'https:// example.org',
    'xhttps://example.org',
    'www.example.org',
    'mailto:a@example.org',
    'http://[',
    'https://...',
  ])
    assert.deepEqual(linked(text), [], text)
})

test('the pieces add up to the original text', () => {
  for (const text of [
    '',
    'a',
    'https://a.example',
    ' https://a.example, <b>https://b.example"x" ',
    '))))https://a.b))))',
  ])
    assert.equal(
      findLinks(text)
        .map((piece) => piece.text)
        .join(''),
      text,
    )
})

test('a text of a million brackets is split', () => {
  // This would take hours if the brackets were counted again for each one that is stripped.
  const brackets = ')'.repeat(1_000_000)
  assert.deepEqual(findLinks(`https://a.example/${brackets}`), [
    { text: 'https://a.example/', href: 'https://a.example/' },
    { text: brackets },
  ])
  const schemes = 'https://'.repeat(1250)
  assert.equal(
    findLinks(schemes)
      .map(({ text }) => text)
      .join(''),
    schemes,
  )
})
