// A proxy may have put the server below a prefix, which a page finds in its own address.

/** The path below which the server is reached. It is undefined for a page that was saved as a file. */
export const serverPrefix = (): string | undefined =>
  /^(.*)\/(?:organise$|meeting\/\d)/.exec(location.pathname)?.[1]

/** The address of the websocket for a meeting's `path`, which has the prefix. */
export const socketAddress = (path: string): string =>
  location.origin.replace(/^http/, 'ws') + path.replace(/^(.*)(\/meeting\/\d)/, '$1/ws$2')
