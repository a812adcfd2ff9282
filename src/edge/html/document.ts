import { createHash } from 'node:crypto'

/** client/kit/style/document.css, as compiled by build/pages.js. */
declare const PLENUM_STYLE: string | undefined

/** Colors, typeface, header, buttons and links of all pages. It is empty in unit tests, which run without a build. */
export const commonStyle = typeof PLENUM_STYLE === 'undefined' ? '' : PLENUM_STYLE

/**
 * The Content-Security-Policy of a server-rendered document. It allows only the inline style and script, by
 * hash, and `data:` images. `hasForms` allows same-origin form submission.
 */
export function inlinePolicy(style: string, script: string | null = null, hasForms = false): string {
  return [
    "default-src 'none'",
    ...(script === null ? [] : [`script-src ${hashOf(script)}`]),
    `style-src ${hashOf(style)}`,
    'img-src data:',
    "base-uri 'none'",
    `form-action ${hasForms ? "'self'" : "'none'"}`,
    "frame-ancestors 'none'",
    ...(script === null ? [] : ["require-trusted-types-for 'script'", "trusted-types 'none'"]),
  ].join('; ')
}

const hashOf = (text: string): string => `'sha256-${createHash('sha256').update(text).digest('base64')}'`

/** The headers of each HTML document that Plenum serves; `policy` is its Content-Security-Policy. */
export function documentHeaders(policy: string, hasCamera = false): Record<string, string> {
  return {
    ...privateHeaders,
    'content-type': 'text/html; charset=utf-8',
    'content-security-policy': policy,
    'x-frame-options': 'DENY',
    'cross-origin-opener-policy': 'same-origin',
    'cross-origin-embedder-policy': 'require-corp',
    'permissions-policy': `camera=(${hasCamera ? 'self' : ''}), display-capture=(), geolocation=(), microphone=(), payment=(), usb=(), browsing-topics=()`,
  }
}

/** Headers for any response whose URL contains a key. */
export const privateHeaders = {
  'referrer-policy': 'no-referrer',
  'x-robots-tag': 'noindex',
  'x-content-type-options': 'nosniff',
  'cross-origin-resource-policy': 'same-origin',
} as const
