import type { ComponentChildren } from 'preact'
import { findLinks } from '../../../edge/text/links.ts'

/**
 * Renders user text, never as markup, and links only web addresses. It is not a component, because thousands of lines
 * would each need one.
 */
export function linked(text: string): ComponentChildren {
  if (!text.includes('://')) return text
  return findLinks(text).map(({ text, href }, index) =>
    href === undefined ? (
      text
    ) : (
      <a key={index} href={href} target="_blank" rel="noopener noreferrer nofollow">
        {text}
      </a>
    ),
  )
}
