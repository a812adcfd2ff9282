import { serverPrefix } from '../kit/prefix.ts'
import { pagePath } from '../live/addresses.ts'

/** The member's link. This page, its data and the meeting's documents are below it. */
export const linkPath = pagePath.replace(/\/vote$/, '')

/** Where a printed code is typed. */
export const codeAddress = `${serverPrefix() ?? ''}/join`

/** Where a member asks for their link again. */
export const joinAddress = `${codeAddress}?lost`

/** Where a member asks for the list of their votes. */
export const listAddress = `${linkPath.replace(/\/meeting(?=\/\d+\/[^/]+$)/, '/join')}/list`

const [, usedMs] = /^#used=(\d{1,14})(?:&code)?$/.exec(location.hash) ?? []

/** When the link was first used, if that was before this visit. The invitation's address passes it on. */
export const firstUse = usedMs === undefined ? null : new Date(Number(usedMs)).toISOString()
