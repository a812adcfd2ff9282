// The passages that a mail and a letter have in common.
import { formTextsIn, nominationRules, termsAbout, termSentences } from '../../meeting/api.ts'
import type { Holder } from './list.ts'
import {
  dayOf,
  dayText,
  type InvitationTexts,
  isElection,
  lastMomentText,
  type Notice,
  type PostTexts,
  participationTextsIn,
  postTextsIn,
} from './notice.ts'
import { proxyCaveatText } from '../../meeting/api.ts'

/** Why somebody is written to. The last three are those of a long vote. */
export type Occasion = 'invitation' | 'reminder' | 'change' | 'minutes' | 'opening' | 'extension' | 'added'

/** The keys of `plenum.notice_of`, in the order in which a change names them. */
const noticeParts = [
  'title',
  'nominations',
  'begins',
  'until',
  'place',
  'call',
  'text',
  'agenda',
  'papers',
  'terms',
  'chairs',
]

/** Whether they have anything to answer. A casting vote can be given only where names are shown. */
export const hasSay = ({ vote }: Notice, { id, hasVote }: Holder): boolean =>
  hasVote && (vote?.chair !== id || vote.terms.names === 'shown')

/** The greeting and the first words. The convener's own are for the invitation itself. */
export function openingOf(
  notice: Notice,
  holder: Holder,
  occasion: Exclude<Occasion, 'minutes'>,
  t: InvitationTexts,
): string[] {
  const { wording, vote } = notice
  const { name, changed, newItems } = holder
  const p = postTextsIn(t.language)
  const parts = noticeParts.filter((part) => changed.includes(part))
  const { askers = [], nominationsUntil = null } = vote ?? {}
  const names = t.list(askers)
  const what = t.list(parts.map((part) => (vote ? p('part', { part, names }) : t('notice.part', { part }))))
  const asksToVote = isElection(notice) ? 'asks.election' : 'asks'
  const asks = p(
    nominationsUntil ? 'asks.nominations' : hasSay(notice, holder) ? asksToVote : 'asks.others',
    {
      names,
      n: askers.length,
    },
  )
  const begins = vote ? p('begins', { occasion }) : t('notice.begins', { occasion })
  return [
    ...(occasion === 'invitation' && wording.opening !== ''
      ? [wording.opening]
      : [t('notice.greeting', { name }), occasion === 'invitation' && askers.length > 0 ? asks : begins]),
    ...(parts.length > 0 ? [t('notice.changed', { what })] : []),
    ...(!vote && parts.includes('agenda') && newItems?.length
      ? [p('newItems', { titles: newItems.join(p.sign(';')) })]
      : []),
  ]
}

/** Tells a chair who has only a casting vote what their answer counts for. */
export const castingVoteOf = ({ vote }: Notice, { id }: Holder, p: PostTexts): string[] =>
  vote?.chair === id ? [p(vote.terms.names === 'shown' ? 'casting' : 'casting.none')] : []

/** What a voter should know of a long vote before they vote. A letter has its own words for how to stand, and for the post. */
export function termsOf(notice: Notice, holder: Holder, way: 'mail' | 'letter'): string[] {
  const { vote, language } = notice
  if (!vote || !holder.hasVote) return []
  const p = postTextsIn(language)
  const isNominating = vote.nominationsUntil !== null
  const isMail = way === 'mail'
  const told = termsAbout('voting')
    // Nobody can comment during the nominations.
    .filter((name) => name !== 'hasComments' || !isNominating)
    .filter((name) => name !== 'byPost' || isMail || vote.awaitsBallot)
  return [
    ...castingVoteOf(notice, holder, p),
    ...(isNominating && isMail ? [p('stand')] : []),
    ...(isNominating ? nominationRules(vote.terms, participationTextsIn(language)) : []),
    ...termSentences(vote.terms, told, 'mail', p),
    ...(vote.terms.byPost && isMail && hasSay(notice, holder) ? [p('postalPapers')] : []),
  ]
}

export function deadlineOf(notice: Notice, { isGuest }: Holder, t: InvitationTexts): string[] {
  const { start, motionDays } = notice
  return motionDays === null || isGuest
    ? []
    : [t('notice.motions', { day: dayText(start, notice, t, motionDays) })]
}

export const mayMove = (notice: Notice, { isGuest }: Holder): boolean =>
  !isGuest && dayOf(new Date(), notice) <= dayOf(notice.start, notice, notice.motionDays ?? 0)

/** That a member may vote before the meeting, and until when; '' if they may not. */
export const advanceOffer = (
  notice: Notice,
  { hasVote }: Pick<Holder, 'hasVote'>,
  t: InvitationTexts,
): string =>
  notice.advanceUntil && hasVote
    ? formTextsIn(t.language)('offer', { when: lastMomentText(notice, t, notice.advanceUntil) })
    : ''

/** Says that the holder of a proxy can cancel a vote in advance; '' if they cannot. */
export const proxyCaveat = ({ advanceRules }: Notice, language: string): string =>
  advanceRules ? proxyCaveatText(advanceRules, language) : ''

/** Who may hold a proxy, and how many. */
export function proxyLimits({ proxies }: Notice, t: InvitationTexts): string {
  const { perHolder = null, guests = false } = proxies ?? {}
  return [
    t(guests ? 'proxy.toAnybody' : 'proxy.toMember'),
    ...(perHolder === null ? [] : [t('proxy.perHolder', { n: perHolder })]),
  ].join(' ')
}

export const mayGiveProxy = ({ proxies }: Notice, { hasVote }: Pick<Holder, 'hasVote'>): boolean =>
  proxies !== null && hasVote

/** A meeting without a place has no door to come to. */
export const withoutPhone = ({ place }: Notice, { hasVote }: Holder, t: InvitationTexts): string[] =>
  place === '' ? [] : [t(hasVote ? 'notice.noPhone' : 'notice.noPhoneNoVote')]

export const guidePath = ({ id }: Notice): string => `/meeting/${id}/member-guide`

/** The guide is about voting in a meeting, so those without a vote are not sent to it. */
export const guideOf = (notice: Notice, { hasVote }: Holder, base: string, t: InvitationTexts): string[] =>
  hasVote && !notice.vote ? [t('notice.guideAt', { address: base + guidePath(notice) })] : []

export const signatureOf = ({ wording, association }: Notice): string => wording.signature || association

export const mayAmend = ({ agenda }: Notice, { isGuest }: Holder): boolean =>
  !isGuest && agenda.some(({ kind, hasMinutes }) => kind === 'motion' && !hasMinutes)
