import { keptInTab } from '../kit/tab.ts'

/** It has the key even after a desk has taken that out of the address bar (meeting/desk/hidden-key.ts). */
export const pagePath = keptInTab(location.pathname) ?? location.pathname.replace(/\/+$/, '')

export const isKeyHidden = (): boolean => location.pathname.endsWith('/desk')

/** A meeting's documents are under its page's address, which contains the member's key. */
export const recordAddress = `${pagePath}/record`
export const minutesAddress = `${pagePath}/minutes?form=short`
export const reportAddress = `${pagePath}/item.report`
export const hallAddress = `${pagePath}/hall`
export const checkAddress = `${pagePath}/check`
