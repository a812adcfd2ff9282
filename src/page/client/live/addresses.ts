export const pagePath = location.pathname.replace(/\/+$/, '')

/** A meeting's documents are under its page's address, which contains the member's key. */
export const recordAddress = `${pagePath}/record`
export const minutesAddress = `${pagePath}/minutes?form=short`
export const reportAddress = `${pagePath}/item.report`
export const hallAddress = `${pagePath}/hall`
export const checkAddress = `${pagePath}/check`
