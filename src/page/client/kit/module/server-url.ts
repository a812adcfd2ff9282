/**
 * The websocket's URL: the given one, or else `path` at the server that has served the module at `moduleUrl`.
 *
 * @throws TypeError if there is neither, as in a module from npm
 */
export function socketUrl(given: string | undefined, moduleUrl: string, path: string): string {
  if (given === undefined && !/^https?:/.test(moduleUrl))
    throw new TypeError(`connect() needs a url, such as wss://plenum.example.org/${path}`)
  return (given ?? new URL(`../${path}`, moduleUrl).href).replace(/^http/, 'ws')
}
