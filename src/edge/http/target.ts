/**
 * Whether the request path is free of dot segments and backslashes. A proxy may forward by prefix without
 * normalizing, so `..` could lead from the meetings' path to the status page, which names people.
 */
export function isLiteralPath(target: string): boolean {
  const [path = ''] = target.split(/[?#]/, 1)
  return !/\\|(^|\/)(\.|%2e){1,2}(\/|$)/i.test(path)
}

/** Decodes dot segments, so that the app answers 404 to each spelling. The adapter would answer 400 to encoded ones. */
export function withPlainDots(target: string): string {
  if (!target.includes('%')) return target
  return target.replace(/^[^?]*/, (path) =>
    path.replaceAll(/\/(?:\.|%2e){1,2}(?=[/#]|$)/gi, decodeURIComponent),
  )
}
