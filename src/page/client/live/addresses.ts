/** It has the handle of the member's key, or in a browser without cookies the key itself (kit/key.ts). */
export const pagePath = location.pathname.replace(/\/+$/, '')

/** A meeting's documents are under its page's address. */
export const recordAddress = `${pagePath}/record`
export const minutesAddress = `${pagePath}/minutes?form=short`
export const reportAddress = `${pagePath}/item.report`
export const hallAddress = `${pagePath}/hall`
export const checkAddress = `${pagePath}/check`
