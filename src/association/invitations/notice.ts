import type { ISql } from 'postgres'
import {
  acceptanceEnd,
  advanceUntil,
  ballotWaitsForOpening,
  callingOff,
  castingChair,
  hasIncident,
  isClosedVote,
  type LongTerms,
  phasesWith,
  type Rules,
  soleChair,
  termsAbout,
  termSentences,
  type Recommends,
  usualTerms,
  minutesTexts,
} from '../../meeting/api.ts'
import type { Wording } from '../../hub/wording.ts'
import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/invitations.json' with { type: 'json' }
import englishLetters from '../../texts/en/letters.json' with { type: 'json' }
import englishParticipation from '../../texts/en/participation.json' with { type: 'json' }
import englishPost from '../../texts/en/post.json' with { type: 'json' }
import { type Language, languages } from '../../texts/languages.ts'
import type { Texts } from '../../texts/texts.ts'
import { noMeeting } from '../meetings.ts'
import { lastMoment } from '../../secretariat/last-moment.ts'
import { clockIn, readZone, shortNameOf, utc, type Zone } from '../../secretariat/zone.ts'
import { withoutDirectionsIn } from '../../hub/text.ts'

export const textsIn = catalogue('invitations', english)
export type InvitationTexts = Texts<typeof english>

/** The words about long votes and lost links, which the organiser's page does not load. */
export const postTextsIn = catalogue('post', englishPost)
export type PostTexts = Texts<typeof englishPost>
export const letterTextsIn = catalogue('letters', englishLetters)
export const participationTextsIn = catalogue('participation', englishParticipation)

/** The times are in ISO 8601. `isClosed`: it takes no more votes. */
export type LongVote = Readonly<{
  until: string
  nominationsUntil: string | null
  acceptUntil: string | null
  terms: LongTerms
  text: string
  /** The member who has only a casting vote. */
  chair: number | null
  /** The names of those in charge. */
  askers: readonly string[]
  /** Whether the names on its ballot, or their order, are not fixed yet. */
  awaitsBallot: boolean
  isDraft: boolean
  isClosed: boolean
  isCounted: boolean
  /** One that had not opened has no minutes. */
  calledOff: Readonly<{ reason: string; hadOpened: boolean }> | null
}>

/** What every member is told about a meeting. */
export type Notice = Readonly<{
  id: number
  association: string
  /** The association's name, with its postal address if that is known. */
  sender: string
  /** Where forms and ballots are sent; '' if that is not known. */
  returnTo: string
  language: Language
  title: string
  start: Date
  zone: Zone
  place: string
  call: string
  isOver: boolean
  agenda: readonly Readonly<{
    id: number
    label: string
    title: string
    text: string
    kind: string
    parent: number | null
    state: string
    mover: string
    original?: string
    numbers?: string
    presentWording?: string | null
    recommends?: Recommends
    recommendedBy?: string
    recommendedFor?: string
    background?: string | null
    hasMinutes?: boolean
    isElection?: boolean
  }>[]
  papers: readonly Readonly<{ id: number; name: string; bytes: number; isFiledLater: boolean }>[]
  wording: Wording
  /** How many days before the meeting members' motions have to be in. */
  motionDays: number | null
  /** Null unless the rules allow proxies. */
  proxies: Rules['mandates'] | null
  /** Set for a vote without a meeting, whose agenda is its questions. */
  vote: LongVote | null
  /** The end of the votes in advance, while a meeting takes them. */
  advanceUntil: string | null
  /** The rules that say whether the holder of a proxy cancels such a vote. */
  advanceRules: Pick<Rules, 'advance' | 'mandates'> | null
}>

export const knownLanguage = (stored: string): Language => languages.find((one) => one === stored) ?? 'en'

/** Null once votes in advance have ended, and while there is nothing to vote on. */
async function readAdvanceEnd(sql: ISql, id: number, days: number | null): Promise<string | null> {
  const [row] = await sql<{ until: string }[]>`
    select to_json(a.until) "until" from membership_meeting m left join plenum.details d on d.meeting_id = m.id,
      lateral (select ${advanceUntil(sql, sql`${days}`)} "until") a
    where m.id = ${id}::bigint and a.until > now() and m.state = 0
      and exists (select from plenum.item where meeting_id = m.id and (kind = 'motion' or draft is not null))`
  return row?.until ?? null
}

type NoticeRow = Omit<
  Notice,
  'motionDays' | 'proxies' | 'advanceUntil' | 'advanceRules' | 'vote' | 'sender' | 'returnTo' | 'zone'
> & {
  zone: string
  postalAddress: string
  rules: Rules | null
  vote: (Omit<LongVote, 'terms'> & { terms: LongTerms | null }) | null
}

function longVoteIn({ vote, rules }: NoticeRow): LongVote | null {
  if (!vote) return null
  const terms = vote.terms ?? usualTerms
  return { ...vote, terms, chair: rules && castingChair({ rules, terms }, vote.chair) }
}

function addressesIn({
  association,
  postalAddress,
  rules,
  vote,
}: NoticeRow): Pick<Notice, 'sender' | 'returnTo'> {
  const parts = postalAddress.includes(association) ? [postalAddress] : [association, postalAddress]
  const sender = parts.filter(Boolean).join(', ')
  const formsTo = rules?.formsTo ?? ''
  // The rules may name an e-mail address, which takes no envelope.
  const isUsable = formsTo !== '' && !(vote?.terms?.byPost && formsTo.includes('@'))
  return { sender, returnTo: isUsable ? formsTo : postalAddress && sender }
}

export async function readNotice(sql: ISql, id: number): Promise<Notice> {
  const [row] = await sql<NoticeRow[]>`
    select m.id, coalesce(nullif(d.association, ''), a.name) association, a.postal_address "postalAddress", a.language, m.name title, greatest(m.dateandtime, ${acceptanceEnd(sql, 'v')}) "start",
      coalesce(nullif(d.timezone, ''), a.zone, current_setting('timezone')) zone,
      coalesce(d.place, '') place, coalesce(d.call_url, '') call, m.state > 1 "isOver",
      (select coalesce(json_agg(json_build_object('id', id, 'label', label, 'title', title, 'text', text, 'background', background, 'isElection', kind = 'election',
          'kind', kind, 'parent', parent_id, 'state', state, 'mover', mover, 'numbers', coalesce(numbers, ''), 'presentWording', present_wording,
          'recommends', recommends, 'recommendedBy', recommended_by, 'recommendedFor', recommended_for, 'original', coalesce(original_text, ''),
          'hasMinutes', exists (select from plenum.minutes where meeting_id = approves)) order by position), '[]')
        from plenum.item where meeting_id = m.id and label <> '' and not proposed and state <> 'withdrawn') agenda,
      (select coalesce(json_agg(json_build_object('id', id, 'name', name, 'bytes', bytes, 'isFiledLater', is_filed_later) order by id), '[]')
        from plenum.attachment where meeting_id = m.id) papers,
      json_build_object('opening', coalesce(w.opening, ''), 'closing', coalesce(w.closing, ''), 'signature', coalesce(w.signature, '')) wording,
      r.rules,
      case when v.phase is not null then json_build_object('until', v.until, 'text', v.text,
        'nominationsUntil', case when v.nominations_until > now() then v.nominations_until end,
        'acceptUntil', ${acceptanceEnd(sql, 'v')}, 'terms', v.terms, 'chair', ${soleChair(sql)},
        'askers', array(select fullname from membership_meeting_meetingadmins join membership_member on user_id = member_id
          where meeting_id = m.id order by 1),
        'awaitsBallot', v.opened_at is null and ${ballotWaitsForOpening(sql)},
        'isDraft', v.phase in ${phasesWith(sql, 'isHidden')}, 'isClosed', ${isClosedVote(sql)},
        'isCounted', m.state > 1 and not ${hasIncident(sql, sql`m.id`, ['calledOff', 'abandoned'])},
        'calledOff', ${callingOff(sql)}) end vote
    from membership_meeting m cross join plenum.association a left join plenum.details d on d.meeting_id = m.id
      left join plenum.wording w on w.meeting_id = m.id left join plenum.assembly r on r.meeting_id = m.id
      left join plenum.long_vote v on v.meeting_id = m.id
    where m.id = ${id}::bigint`
  if (!row) throw noMeeting(id)
  const { rules: storedRules, postalAddress: _postalAddress, ...told } = row
  // A long vote has no motions, proxies or votes in advance.
  const rules = row.vote ? null : storedRules
  return {
    ...told,
    ...addressesIn(row),
    agenda: withoutDirectionsIn(told.agenda),
    wording: withoutDirectionsIn(told.wording),
    vote: longVoteIn(row),
    start: new Date(told.start),
    zone: await readZone(sql, told.zone),
    language: knownLanguage(told.language),
    motionDays: rules?.motionDays ?? null,
    proxies: rules?.mandates.allowed ? rules.mandates : null,
    advanceRules: rules?.advance ? { advance: rules.advance, mandates: rules.mandates } : null,
    advanceUntil: rules?.advance ? await readAdvanceEnd(sql, id, rules.advance.days) : null,
  }
}

/** Whether it is a long vote that has nothing but elections. */
export const isElection = ({ vote, agenda }: Notice): boolean =>
  vote !== null && agenda.length > 0 && agenda.every((item) => item.isElection)

export const isOnlyOnline = ({ vote }: Notice): boolean =>
  vote !== null && !vote.isClosed && vote.terms.names === 'secret' && !vote.terms.byPost

/** Whether a letter asks for something to be sent back, and cannot say where to. */
export function lacksAddress(notice: Notice): boolean {
  const { vote, returnTo, advanceUntil } = notice
  if (returnTo !== '') return false
  if (!vote) return advanceUntil !== null
  return !vote.isClosed && (vote.nominationsUntil !== null || !isOnlyOnline(notice))
}

export const returnAddress = ({ returnTo, association }: Notice): string => returnTo || association

const localeOf = ({ language }: InvitationTexts): string => (language === 'en' ? 'en-GB' : language)

type Timed = Pick<Notice, 'start' | 'zone' | 'place' | 'call'>

const dayAndTime = (clock: Date, t: InvitationTexts): string =>
  t('notice.time', {
    time: clock.toLocaleString(localeOf(t), { dateStyle: 'full', timeStyle: 'short', timeZone: 'UTC' }),
  })

/** The day and the time of the start, or of another moment. The zone is named unless all come to one place. */
export function whenText(
  { start, zone, place, call }: Timed,
  t: InvitationTexts,
  at: Date | string = start,
): string {
  const moment = new Date(at)
  const time = dayAndTime(clockIn(zone, moment), t)
  return place !== '' && call === '' ? time : `${time} (${shortNameOf(zone, moment, localeOf(t))})`
}

function lastMomentIn(zone: Zone, until: Date | string): Date {
  const end = new Date(until)
  const clock = clockIn(zone, end)
  return new Date(end.getTime() + Date.parse(lastMoment(clock, 'UTC')) - clock.getTime())
}

/** A time until which something is due. Midnight is written as the last minute of the day that it ends. */
export const lastMomentText = (notice: Timed, t: InvitationTexts, until: Date | string): string =>
  whenText(notice, t, lastMomentIn(notice.zone, until))

/** The day and month on which something is due. */
export const lastDayText = ({ zone }: Timed, t: InvitationTexts, until: string): string =>
  clockIn(zone, lastMomentIn(zone, until)).toLocaleDateString(localeOf(t), {
    day: 'numeric',
    month: 'long',
    timeZone: 'UTC',
  })

/** The day of a time in the meeting's zone, or one so many days before it. */
export const dayOf = (time: Date, { zone }: Pick<Notice, 'zone'>, daysBefore = 0): number =>
  clockIn(zone, time).setUTCHours(0, 0, 0, 0) - daysBefore * 86_400_000

export function dayText(
  time: Date,
  notice: Pick<Notice, 'zone'>,
  t: InvitationTexts,
  daysBefore = 0,
): string {
  return new Date(dayOf(time, notice, daysBefore)).toLocaleDateString(localeOf(t), {
    dateStyle: 'long',
    timeZone: 'UTC',
  })
}

export const earlyEndOf = ({ vote }: Notice, t: InvitationTexts): string[] =>
  vote
    ? [
        ...termSentences(vote.terms, termsAbout('end'), 'mail', postTextsIn(t.language)),
        ...termSentences(vote.terms, ['showsTotals'], 'shared', participationTextsIn(t.language)),
      ]
    : []

/** Members join a call from anywhere. The day is given again, because it may be another in UTC. */
const utcLines = ({ start, zone, call }: Timed, t: InvitationTexts): string[] =>
  call === '' || zone.name === 'UTC' ? [] : [t('notice.utc', { when: dayAndTime(start, t) })]

/** When and where, or the times of a long vote, a line each. */
export function factLines(notice: Notice, t: InvitationTexts, withOpening = true): string[] {
  const { vote, place, call } = notice
  if (!vote)
    return [
      t('notice.when', { when: whenText(notice, t) }),
      ...utcLines(notice, t),
      ...(place === '' ? [] : [t('notice.place', { place })]),
      ...(call === '' ? [] : [t('notice.call', { call })]),
    ]
  const p = postTextsIn(t.language)
  const { nominationsUntil, until } = vote
  return [
    ...(nominationsUntil === null
      ? []
      : [p('nominations', { when: lastMomentText(notice, t, nominationsUntil) })]),
    ...(withOpening ? [p('opens', { when: whenText(notice, t) })] : []),
    p('ends', { when: lastMomentText(notice, t, until) }),
    ...earlyEndOf(notice, t),
  ]
}

export const agendaHeading = ({ vote }: Notice, t: InvitationTexts): string =>
  vote ? postTextsIn(t.language)('questions') : t('notice.agenda')

export const itemLine = ({ label, title }: Readonly<{ label: string; title: string }>): string =>
  `${label}${/^\d+$/.test(label) ? '.' : ''} ${title}`

export const agendaLines = ({ agenda }: Notice): string[] => agenda.map(itemLine)

export const dueText = (due: string, t: InvitationTexts): string =>
  minutesTexts(t.language)('open.due', { day: dayText(new Date(due), { zone: utc }, t) })

/** The day that a meeting's minutes give, once they are listed. Until then it is the one for which it was called. */
export async function heldDayText(sql: ISql, notice: Notice, t: InvitationTexts): Promise<string> {
  const [held] = await sql<{ day: string }[]>`
    select to_json(day) as day from plenum.decision where meeting_id = ${notice.id} and place = 0`
  return held ? dayText(new Date(held.day), { zone: utc }, t) : dayText(notice.start, notice, t)
}
