/**
 * Whether the request path is free of dot segments and backslashes. A proxy may forward by prefix without
 * normalizing, so `..` could lead from the meetings' path to the status page, which names people.
 */
export function isLiteralPath(target: string): boolean {
  const [path = ''] = target.split(/[?#]/)
  return !/\\|(^|\/)(\.|%2e){1,2}(\/|$)/i.test(path)
}
