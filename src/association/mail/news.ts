// The words of the mails that are no invitation: receipts, results, calls to tellers, nominees and chairs, and lost links.
import { incidentAdvice, incidentText, type IncidentWording } from '../../secretariat/incident-words.ts'
import { catalogue } from '../../texts/catalogue.ts'
import incidentsInEnglish from '../../texts/en/incidents.json' with { type: 'json' }
import reasonsInEnglish from '../../texts/en/reasons.json' with { type: 'json' }
import type { ToldAnswer, ToldResult } from '../../secretariat/post.ts'
import type { Settings } from '../settings.ts'
import type { IncidentNews, News } from './claims.ts'
import { linkOf } from '../invitations/links.ts'
import type { Holder } from '../invitations/list.ts'
import { documentsOf, type Mail, paragraphs } from './mail.ts'
import {
  dayText,
  itemLine,
  knownLanguage,
  type Notice,
  postTextsIn,
  type PostTexts,
  textsIn,
  lastMomentText,
  whenText,
} from '../invitations/notice.ts'
import { type Entry, entryTime } from '../invitations/own-links.ts'
import { castingVoteOf } from '../invitations/passages.ts'
import { reasonText } from '../../secretariat/reason-words.ts'

type Paragraphs = (string | string[])[]

const indented = (line: string): string => `    ${line}`

function answerLines({ label, question, marks, isOnPaper }: ToldAnswer, p: PostTexts): string[] {
  const lines = marks?.map(({ answer, mark }) => {
    // The three usual answers are stored in English.
    const usual = `answer.${answer}`
    if (typeof mark === 'number') return `${mark}. ${answer}`
    return p('receipt.mark', { answer: p.has(usual) ? p(usual) : answer, mark })
  }) ?? [p('receipt.withheld')]
  return [
    itemLine({ label, title: question }),
    ...(lines.length > 0 ? lines : [p('receipt.blank')]).map(indented),
    ...(isOnPaper ? [indented(p('receipt.paper'))] : []),
  ]
}

const reasonTextsIn = catalogue('reasons', reasonsInEnglish)

function resultLines(
  { item, verdict, names, votes, reasons = [], vacancy }: ToldResult,
  { agenda }: Notice,
  p: PostTexts,
): string[] {
  const [yes = 0, no = 0, abstain = 0] = votes ?? []
  return [
    ...(vacancy ? [vacancy] : agenda.filter(({ id }) => id === item)).map(itemLine),
    indented(p('result.verdict', { verdict, names: p.list(names) })),
    ...(votes ? [indented(p('result.votes', { yes, no, abstain }))] : []),
    ...reasons.map((one) => indented(reasonText(one, reasonTextsIn(p.language)))),
  ]
}

const incidentTextsIn = catalogue('incidents', incidentsInEnglish)

function wordingFor(notice: Notice): IncidentWording {
  const t = textsIn(notice.language)
  return {
    t: incidentTextsIn(notice.language),
    time: (instant) => whenText(notice, t, instant),
    end: (instant) => lastMomentText(notice, t, instant),
    day: (day) => dayText(new Date(day), { ...notice, zone: 'UTC' }, t),
  }
}

function incidentParagraphs(notice: Notice, { incident, reader, holds, isWaiting }: IncidentNews): string[] {
  const [p, wording] = [postTextsIn(notice.language), wordingFor(notice)]
  return [
    p(incident.type === 'restoredMeeting' ? 'incident.meeting' : 'incident', { title: notice.title }),
    ...new Set([...holds, incident].map((one) => incidentText(one, wording))),
    incidentAdvice(incident, reader, wording),
    holds.length > 0 ? p(isWaiting ? 'incident.waits' : 'incident.holds') : '',
  ]
}

function bodyOf(notice: Notice, holder: Holder, news: News, base: string): Paragraphs {
  const [t, p] = [textsIn(notice.language), postTextsIn(notice.language)]
  const { title, vote } = notice
  const own = documentsOf(base, notice, holder)
  const personal = t('mail.personalMinutes', { name: holder.name })
  if (news.kind === 'incident')
    return [
      ...incidentParagraphs(notice, news),
      ...(news.reader === 'officer'
        ? [[p('incident.officer'), `${base}/organise#${vote ? 'vote' : 'meeting'}/${notice.id}`]]
        : [
            news.incident.type === 'restoredMeeting'
              ? linkOf(base, notice.id, holder.key)
              : [p('incident.member'), `${own}/vote`],
            t('mail.personal', { name: holder.name }),
          ]),
    ]
  if (news.kind === 'teller')
    return [
      p('teller', { step: news.step, title }),
      news.round
        ? [
            p('teller.step', news.round),
            p('teller.due', { ...news.round, when: whenText(notice, t, news.round.due) }),
          ]
        : '',
      [p('teller.link'), `${own}/${news.page}`],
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
      [p('incident.officer'), `${base}/organise#vote/${notice.id}`],
    ]
  if (news.kind === 'nominated')
    return [
      p('nominated', { title }),
      notice.agenda
        .filter(({ id }) => id === news.item)
        .map(({ title: office }) => p('nominated.office', { office })),
      vote?.nominationsUntil
        ? p('nominations', { when: lastMomentText(notice, t, vote.nominationsUntil) })
        : '',
      [p('nominated.link'), `${own}/vote`],
      t('mail.personal', { name: holder.name }),
    ]
  if (news.kind === 'calledOff')
    return [p('calledOff', { title, reason: news.reason }), [p('result.minutes'), `${own}/minutes`], personal]
  if (news.kind === 'result')
    return [
      p('result', { title }),
      news.abandoned ? incidentText(news.abandoned, wordingFor(notice)) : '',
      news.isCounted === undefined ? '' : p('result.own', { isCounted: String(news.isCounted) }),
      ...news.results.map((result) => resultLines(result, notice, p)),
      [p('result.link'), `${own}/vote`],
      [p('result.minutes'), `${own}/minutes`],
      personal,
    ]
  const stored =
    'tracking' in news
      ? [p('receipt.secret', { title }), indented(news.tracking), p('receipt.tracking')]
      : [p('receipt', { title }), ...news.answers.map((answer) => answerLines(answer, p))]
  const isWithheld = 'answers' in news && news.answers.some(({ marks }) => marks === null)
  return [
    ...stored,
    castingVoteOf(notice, holder, p),
    isWithheld ? p('receipt.whyWithheld') : '',
    vote && !vote.isFinal && !vote.isClosed
      ? p('receipt.change', { when: lastMomentText(notice, t, vote.until) })
      : '',
    [p(isWithheld ? 'receipt.page' : 'receipt.link'), `${own}/vote`],
    p(isWithheld ? 'receipt.notSent' : 'receipt.notYou'),
    t('mail.personal', { name: holder.name }),
  ]
}

export function newsMail(notice: Notice, holder: Holder, news: News, base: string): Mail {
  const { name, email } = holder
  const { association, title, language } = notice
  const occasion = news.kind === 'incident' && news.isWaiting ? 'held' : news.kind
  const p = postTextsIn(language)
  const about =
    news.kind === 'teller' && news.round
      ? p('teller.title', { ...news.round, step: news.step, title })
      : title
  const greeting = textsIn(language)('notice.greeting', { name })
  return {
    from: association,
    to: { name, address: email ?? '' },
    subject: p(news.kind === 'lateTellers' ? 'lateTellers.subject' : 'subject', {
      occasion,
      title: about,
      name,
    }),
    text: `${paragraphs(greeting, ...bodyOf(notice, holder, news, base), association)}\n`,
  }
}

/** Tells an incident to a member who has no link any more. */
export function unlinkedMail(notice: Notice, to: Mail['to'], news: IncidentNews): Mail {
  const { association, title, language } = notice
  const text = paragraphs(
    textsIn(language)('notice.greeting', to),
    ...incidentParagraphs(notice, news),
    association,
  )
  const subject = postTextsIn(language)('subject', { occasion: news.kind, title, name: to.name })
  return { from: association, to, subject, text: `${text}\n` }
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
  const text = paragraphs(
    t('notice.greeting', to),
    p('links'),
    ...entries.map((entry) => [entry.title, entryTime(entry, t), linkOf(base, entry.meeting, entry.key)]),
    [p('links.list'), list],
    p('links.personal', to),
    settings.name,
  )
  return { from: settings.name, to, subject: p('links.subject', to), text: `${text}\n` }
}
