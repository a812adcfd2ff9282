import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Review } from '../../../belenios/signed/teller.ts'
import {
  areAllOne,
  areTooFewToHide,
  rangeOf,
  type StatedShares,
  statedSharesIn,
} from '../../../belenios/signed/weights.ts'
import { inShares, millionths } from '../../../counting/shares.ts'
import type { LongTerms } from '../../../meeting/long/data.ts'
import { majorityAmong, type TellerData } from '../../../meeting/long/secret/data.ts'
import type { Decided } from '../../../meeting/long/secret/questions.ts'
import { answersOf, howTo, needsSentence, turnoutSentence } from '../ballot/terms.ts'
import { t as voteText } from '../ballot/texts.ts'
import type { Asked } from './client.ts'
import { t } from './texts.ts'

// What a teller reads before they sign. It comes from what is signed, never from the server's other data.

export const SetupCode = ({ code }: { code: string }): JSX.Element => (
  <p class="setup">
    {t('setup.code')} <code translate={false}>{code}</code>
  </p>
)

function Buttons({
  asked,
  label,
  isReady = true,
}: {
  asked: Asked
  label: string
  isReady?: boolean
}): JSX.Element {
  return (
    <>
      <button type="button" class="main" aria-disabled={!isReady} onClick={() => isReady && asked.approve()}>
        {label}
      </button>
      <button type="button" class="link" onClick={asked.decline}>
        {t('decline')}
      </button>
    </>
  )
}

/** Each answer says what it counts as, unless that is its own word. */
const answersWithRoles = (question: Decided): string[] =>
  answersOf(question).map((answer, at) => {
    const role = question.roles?.[at]
    const word = role ? voteText(`answer.${role}`) : answer
    return word === answer ? answer : `${question.answers[at] ?? ''} (${word})`
  })

function sharesText({ unit, total, least, greatest }: StatedShares): string {
  const shares = (weight: bigint): string => t.number(inShares(weight * millionths(unit)))
  return t('setup.weight', { total: shares(total), least: shares(least), greatest: shares(greatest) })
}

export function SetupReview({ asked, data }: { asked: Asked; data: TellerData }): JSX.Element {
  const { election, statement, code, known } = asked.review
  const { tellers, threshold, voters, credentials, ballot, papers } = statement
  const shares = statedSharesIn(election)
  const turnout = ballot.turnout as LongTerms['turnout']
  const names = tellers.map(({ name }, at) => (at + 1 === data.index ? t('setup.you', { name }) : name))
  return (
    <section>
      <h2>{t('setup')}</h2>
      {known !== null && known !== code && (
        <p class="problem">{t(data.isRestored ? 'setup.restored' : 'setup.replaces', { code: known })}</p>
      )}
      {threshold < majorityAmong(tellers.length) && <p class="problem">{t('setup.minority')}</p>}
      {shares && areTooFewToHide(shares, ballot.leastBallots) && <p class="problem">{t('tally.telling')}</p>}
      <div class="facts" dir="auto">
        <b>{election.name}</b>
        {ballot.text !== '' && <p class="hint">{ballot.text}</p>}
        {(ballot.questions as Decided[]).map((one, at) => (
          <div key={at}>
            <b>{one.question}</b>
            <p class="hint">{one.text}</p>
            <p>{answersWithRoles(one).join(' · ')}</p>
            <p class="hint">
              {one.election && <q>{howTo(one.election, one.answers.length)}</q>} {needsSentence(one)}
            </p>
          </div>
        ))}
        {ballot.oneOffice && <p>{t('setup.oneOffice')}</p>}
        {ballot.byPost && <p>{t('setup.byPost')}</p>}
        {turnout && <p>{turnoutSentence(turnout)}</p>}
        {papers.map(({ name, sha256 }, at) => (
          <p key={at} class="hint">
            {t('setup.paper', { name, sha256 })}
          </p>
        ))}
      </div>
      <p>
        {t('setup.tellers', { names: t.list(names), n: threshold })}{' '}
        {t('setup.voters', { voters, spares: credentials.count - voters })} {shares && sharesText(shares)}{' '}
        {t('setup.least', { n: Math.max(ballot.leastBallots, 1) })}
      </p>
      <SetupCode code={code} />
      <Buttons asked={asked} label={t('setup.sign')} />
    </section>
  )
}

/** Why the device cannot vouch that this is the teller's only count of the right set-up; null if it can. */
function doubtAbout({ code, known, isRepeat }: Review, { isRestored }: TellerData): string | null {
  if (isRepeat) return null
  if (known !== null && known !== code) return t('setup.other', { known, code })
  if (known === null) return t('tally.unknown')
  return isRestored ? t('tally.restored') : null
}

export function TallyReview({ asked, data }: { asked: Asked; data: TellerData }): JSX.Element {
  const { statement, code, isRepeat, ballots } = asked.review
  const hiding = [...ballots.values()].filter((weight) => weight > 0n)
  const range = rangeOf(ballots.values())
  const [pasted, setPasted] = useState('')
  const [isFirst, setFirst] = useState(false)
  const sought = pasted.split(/[\s,;]+/).filter(Boolean)
  const missing = sought.filter((one) => !ballots.has(one))
  const doubt = doubtAbout(asked.review, data)
  return (
    <section>
      <h2>{t('tally', { n: ballots.size, voters: statement.voters })}</h2>
      {data.postalBallots > 0 && <p>{t('tally.postal', { n: data.postalBallots })}</p>}
      {doubt ? <p class="problem">{doubt}</p> : <p>{t(isRepeat ? 'tally.same' : 'tally.more')}</p>}
      {areTooFewToHide(range, hiding.length) && <p class="problem">{t('tally.telling')}</p>}
      <SetupCode code={code} />
      <label for="sought">{t('tally.codes')}</label>
      <textarea
        id="sought"
        rows={2}
        autocapitalize="off"
        spellcheck={false}
        onInput={({ currentTarget }) => setPasted(currentTarget.value)}
      />
      <p role="status" class={missing.length > 0 ? 'problem' : 'found'}>
        {missing.length > 0
          ? t('tally.missing', { codes: missing.join(', ') })
          : sought.length > 0 && t('tally.found', { n: new Set(sought).size })}
        {sought.length > 0 &&
          missing.length === 0 &&
          !areAllOne(range) &&
          ` ${t('tally.weights', { weights: sought.map((one) => ballots.get(one)).join(', ') })}`}
      </p>
      {doubt && (
        <label class="vow">
          <input type="checkbox" onChange={({ currentTarget }) => setFirst(currentTarget.checked)} />
          {t('tally.first')}
        </label>
      )}
      <Buttons asked={asked} label={t('tally.sign')} isReady={missing.length === 0 && (isFirst || !doubt)} />
    </section>
  )
}
