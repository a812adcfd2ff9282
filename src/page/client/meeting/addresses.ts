export const pagePath = location.pathname.replace(/\/+$/, '')

/** A meeting's documents are below the address of its page, which has the member's key. */
export const recordAddress = `${pagePath}/record`
export const minutesAddress = `${pagePath}/minutes`
export const hallAddress = `${pagePath}/hall`
