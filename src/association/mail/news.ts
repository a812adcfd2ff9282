// The words of the mails that are no invitation: receipts, results, calls to tellers, nominees and chairs, and lost links.
import {
  answerLabel,
  incidentAdvice,
  incidentText,
  type IncidentWording,
  nominationRules,
  reasonTexts,
  refilledText,
  typesWhere,
} from '../../meeting/api.ts'
import { catalogue } from '../../texts/catalogue.ts'
import incidentsInEnglish from '../../texts/en/incidents.json' with { type: 'json' }
import type { ToldAnswer } from '../../secretariat/post.ts'
import type { Settings } from '../settings.ts'
import type { IncidentNews, News } from './claims.ts'
import { linkOf } from '../invitations/links.ts'
import type { Holder } from '../invitations/list.ts'
import { type Body, button, indented, link, small, strong } from './body.ts'
import { topicOf } from './incident-topics.ts'
import { addressed, documentsOf, type Mail } from './mail.ts'
import {
  dayText,
  itemLine,
  knownLanguage,
  type Notice,
  participationTextsIn,
  postTextsIn,
  type PostTexts,
  textsIn,
  lastMomentText,
  whenText,
} from '../invitations/notice.ts'
import { type Entry, entryTime } from '../invitations/own-links.ts'
import { castingVoteOf } from '../invitations/passages.ts'
import { utc } from '../../secretariat/zone.ts'
import { proxyCaveat } from '../invitations/passages.ts'

function answerLines({ label, question, marks, isOnPaper }: ToldAnswer, p: PostTexts): Body[number] {
  const lines = marks?.map(({ answer, mark, role }) => {
    // The three usual answers are stored in English.
    const usual = `answer.${answer}`
    if (typeof mark === 'number') return `${mark}. ${answer}`
    return p('receipt.mark', {
      answer: answerLabel(p.has(usual) ? p(usual) : answer, role, reasonTexts(p.language)),
      mark,
    })
  }) ?? [p('receipt.withheld')]
  return [
    strong(itemLine({ label, title: question })),
    ...(lines.length > 0 ? lines : [p('receipt.blank')]).map(indented),
    ...(isOnPaper ? [indented(p('receipt.paper'))] : []),
  ]
}

const incidentTextsIn = catalogue('incidents', incidentsInEnglish)

export function wordingFor(
  notice: Pick<Notice, 'start' | 'zone' | 'place' | 'call' | 'language'>,
): IncidentWording {
  const t = textsIn(notice.language)
  return {
    t: incidentTextsIn(notice.language),
    time: (instant) => whenText(notice, t, instant),
    end: (instant) => lastMomentText(notice, t, instant),
    day: (day) => dayText(new Date(day), { zone: utc }, t),
  }
}

const isOfMeeting = ({ vote }: Notice, { type }: IncidentNews['incident']): boolean =>
  typesWhere((one) => one.isOfMeeting ?? (!vote && one.isDifference === true)).includes(type)

function incidentSubject(
  { title, language }: Notice,
  { incident, isWaiting }: IncidentNews,
  name: string,
): string {
  const p = postTextsIn(language)
  return isWaiting
    ? p('subject', { occasion: 'held', title, name })
    : p('incident.subject', { topic: topicOf(incident.type), title, name })
}

function incidentParagraphs(
  notice: Notice,
  { incident, refilled, reader, holds, isWaiting }: IncidentNews,
): string[] {
  const [p, wording] = [postTextsIn(notice.language), wordingFor(notice)]
  return [
    p(isOfMeeting(notice, incident) ? 'incident.meeting' : 'incident', { title: notice.title }),
    ...new Set([...holds, incident].map((one) => incidentText(one, wording))),
    refilledText(refilled, wording),
    incidentAdvice(incident, reader, wording),
    holds.length > 0 ? p(isWaiting ? 'incident.waits' : 'incident.holds') : '',
  ]
}

/** `base` is the address with which links begin. `decisions` are those of a result. */
type NewsExtras = Readonly<{ base: string; decisions: Body }>

/** `others` are those in charge, without the reader. */
function ownBallotLine(
  { isCounted, replaced }: News & { kind: 'result' },
  others: string[],
  p: PostTexts,
): string {
  if (replaced && isCounted !== false) return p(`result.replaced.${replaced}`)
  if (isCounted && others.length > 0) return p('result.ownTell', { names: p.list(others) })
  return isCounted === undefined ? '' : p('result.own', { isCounted: String(isCounted) })
}

const isTakenBack = (news: News): boolean => 'answers' in news && news.answers.length === 0

function bodyOf(notice: Notice, holder: Holder, news: News, { base, decisions }: NewsExtras): Body {
  const [t, p] = [textsIn(notice.language), postTextsIn(notice.language)]
  const { title, vote } = notice
  const own = documentsOf(base, notice, holder)
  const personal = small(t('mail.personalMinutes', { name: holder.name }))
  if (news.kind === 'incident')
    return [
      ...incidentParagraphs(notice, news),
      // Whoever is in charge confirms the postal count with their own link.
      ...(news.reader === 'officer' && news.incident.type !== 'awaitsPost'
        ? [
            p('incident.officer'),
            button(p('organise'), `${base}/organise#${vote ? 'vote' : 'meeting'}/${notice.id}`),
          ]
        : [
            isOfMeeting(notice, news.incident)
              ? button(t('mail.link'), linkOf(base, notice.id, holder.key))
              : button(p('join.enter'), `${own}/vote`),
            small(t('mail.personal', { name: holder.name })),
          ]),
    ]
  if (news.kind === 'teller')
    return [
      p('teller', { step: news.step, title }),
      news.round
        ? [
            p('teller.step', news.round),
            strong(p('teller.due', { ...news.round, when: whenText(notice, t, news.round.due) })),
          ]
        : '',
      button(p('teller.link'), `${own}/${news.page}`),
      personal,
    ]
  if (news.kind === 'lateTellers')
    return [
      p('lateTellers', {
        title,
        step: news.step,
        names: p.list(news.names),
        when: whenText(notice, t, news.due),
      }),
      p('incident.officer'),
      button(p('organise'), `${base}/organise#vote/${notice.id}`),
    ]
  if (news.kind === 'comments')
    return [
      p('comments.new', { title, n: news.comments?.length ?? 0 }),
      ...(news.comments ?? []).map(({ name, text }) => [strong(name), indented(text)]),
      button(p('comments.link'), `${own}/vote`),
      small(t('mail.personal', { name: holder.name })),
    ]
  const words = participationTextsIn(notice.language)
  if (news.kind === 'nominated')
    return [
      p('nominated', { title }),
      notice.agenda
        .filter(({ id }) => id === news.item)
        .map(({ title: office }) => p('nominated.office', { office })),
      news.proposer ? words('proposer', { name: news.proposer }) : '',
      vote ? nominationRules(vote.terms, words).join(' ') : '',
      vote?.acceptUntil
        ? strong(words('acceptUntil', { until: lastMomentText(notice, t, vote.acceptUntil) }))
        : '',
      button(p('nominated.link'), `${own}/vote`),
      small(t('mail.personal', { name: holder.name })),
    ]
  if (news.kind === 'calledOff')
    return [
      p('calledOff', { title, reason: news.reason }),
      ...(news.wasUnopened ? [] : [button(p('result.minutes'), `${own}/minutes?form=short`), personal]),
    ]
  if (news.kind === 'result')
    return [
      p('result', { title }),
      news.abandoned ? incidentText(news.abandoned, wordingFor(notice)) : '',
      news.envelope === 'opened'
        ? ''
        : ownBallotLine(news, vote?.askers.filter((name) => name !== holder.name) ?? [], p),
      news.envelope ? p(`result.envelope.${news.envelope}`) : '',
      ...decisions,
      button(p('result.link'), `${own}/vote`),
      link(p('result.minutes'), `${own}/minutes?form=short`),
      personal,
    ]
  if (isTakenBack(news))
    return [
      p('takenBack', { title }),
      button(p('join.enter'), `${own}/vote`),
      p('takenBack.notYou'),
      small(t('mail.personal', { name: holder.name })),
    ]
  const stored =
    'tracking' in news
      ? [p('receipt.secret', { title }), indented(news.tracking), p('receipt.tracking')]
      : [p('receipt', { title }), ...news.answers.map((answer) => answerLines(answer, p))]
  const isWithheld = 'answers' in news && news.answers.some(({ marks }) => marks === null)
  return [
    ...stored,
    castingVoteOf(notice, holder, p),
    proxyCaveat(notice, notice.language),
    isWithheld ? p('receipt.whyWithheld') : '',
    vote && !vote.terms.isFinal && !vote.isClosed
      ? p('receipt.change', { when: lastMomentText(notice, t, vote.until) })
      : '',
    button(p(isWithheld ? 'join.enter' : 'receipt.link'), `${own}/vote`),
    p(isWithheld || 'tracking' in news ? 'receipt.notSent' : 'receipt.notYou'),
    small(t('mail.personal', { name: holder.name })),
  ]
}

export function newsMail(notice: Notice, holder: Holder, news: News, extras: NewsExtras): Mail {
  const { name, email } = holder
  const { title, language } = notice
  const p = postTextsIn(language)
  const about =
    news.kind === 'teller' && news.round
      ? p('teller.title', { ...news.round, step: news.step, title })
      : title
  const key =
    news.kind === 'lateTellers' || news.kind === 'comments' ? (`${news.kind}.subject` as const) : 'subject'
  const subject =
    news.kind === 'incident'
      ? incidentSubject(notice, news, name)
      : p(isTakenBack(news) ? 'takenBack.subject' : key, { occasion: news.kind, title: about, name })
  // The first sentence names the vote, so the heading does not.
  const matter = subject.replace(/\s?: .*/s, '')
  return addressed(
    notice,
    { name, address: email ?? '' },
    subject,
    bodyOf(notice, holder, news, extras),
    matter,
  )
}

/** Tells an incident to a member whose link does not work. */
export function unlinkedMail(notice: Notice, to: Mail['to'], news: IncidentNews): Mail {
  const p = postTextsIn(notice.language)
  const subject = incidentSubject(notice, news, to.name)
  return addressed(notice, to, subject, [...incidentParagraphs(notice, news), p('incident.unlinked')])
}

/** `list` is the link to the member's own list. */
export function linksMail(
  settings: Settings,
  to: Mail['to'],
  entries: readonly Entry[],
  { base, list }: Readonly<{ base: string; list: string }>,
): Mail {
  const language = knownLanguage(settings.language)
  const [t, p] = [textsIn(language), postTextsIn(language)]
  return addressed({ association: settings.name, language }, to, p('links.subject', to), [
    p('links'),
    ...entries.map((entry) => [
      link(entry.title, linkOf(base, entry.meeting, entry.key)),
      entryTime(entry, t),
    ]),
    p('links.list'),
    button(p('list.title'), list),
    small(p('links.personal', to)),
  ])
}
