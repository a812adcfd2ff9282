const page = location.pathname.replace(/\/+$/, '')

/** A meeting's documents are below the address of its page, which has the member's key. */
export const recordAddress = `${page}/record`
export const minutesAddress = `${page}/minutes`
