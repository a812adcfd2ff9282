import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { majorityFor, quorumFor } from '../../../../meeting/assembly/needed.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import type { Item } from '../agenda/items.ts'
import { nameOf, nowAndNext } from '../agenda/strip.tsx'
import type { Ask } from '../desk-view.tsx'
import { byLastName, candidatesOf, paperOf } from '../election/names.ts'
import { ruleOf } from '../election/rule.ts'
import { words as ofElections } from '../election/words.ts'
import { useTools } from '../hooks.ts'
import type { Draft } from '../protocol.ts'
import type { State } from '../state.ts'
import { t } from '../texts.ts'
import { nameIn } from './person-field.tsx'
import type { Majority, Role } from './protocol.ts'
import { hereOf } from './sentences.ts'
import { words } from './words.ts'
import { refusalText } from '../refusals.ts'

// What stands between a prepared question and its start: its terms in words, and whatever the chair should know first.

type Start = (draft: Draft) => void

/** Unless the terms say otherwise, a motion's first answer is yes, and its second is no. */
function rolesOf({ kind, answers, roles }: Draft): Role[] | null {
  if (kind !== 'motion') return null
  return roles?.length === answers.length
    ? roles
    : answers.map((_, n) => (['yes', 'no'] as const)[n] ?? 'abstain')
}

const itemOf = ({ agenda }: State, { item }: Draft): Item | undefined =>
  item === undefined ? nowAndNext(agenda).now : agenda.find(({ id }) => id === item)

/** The majority that will decide; undefined for a plain poll, and if the rules have none of that name. */
function majorityOf({ assembly }: State, draft: Draft): Majority | null | undefined {
  const { kind = 'plain', majority = null } = draft
  return kind === 'plain' || !assembly ? undefined : majorityFor(assembly.rules, { ...draft, kind, majority })
}

/** How many count towards the quorum and how many this question needs, if they are too few. */
function shortOf(state: State, draft: Draft): { here: number; needed: number } | null {
  const [{ assembly }, majority] = [state, majorityOf(state, draft)]
  if (!assembly || majority === undefined) return null
  const here = hereOf(assembly, assembly.rules)
  const { needed, quorate } = quorumFor(majority, assembly, here)
  return quorate ? null : { here, needed }
}

/** Whether a single mark would elect each name, with no way to say no. */
const isUnopposed = ({ election, answers }: Draft): boolean =>
  election !== undefined && election.method !== 'each' && answers.length <= election.seats

/** The nominees who would be left off the paper because they have not answered. */
const silentIn = (state: State, draft: Draft): Item['candidates'] =>
  draft.election && !draft.repeats
    ? (itemOf(state, draft)?.candidates.filter(({ stands }) => !stands) ?? [])
    : []

/** Whether the chair has to decide something before this question can start. */
export const needsReview = (state: State, draft: Draft): boolean =>
  shortOf(state, draft) !== null || isUnopposed(draft) || silentIn(state, draft).length > 0

/** The draft as `newpoll` carries it. */
const readied = (state: State, draft: Draft): Draft => ({
  ...draft,
  roles: rolesOf(draft),
  item: draft.item === undefined ? (itemOf(state, draft)?.id ?? null) : draft.item,
  anyway: shortOf(state, draft) !== null,
})

/** Asks the chair to review a question. With `isOfItem` its item's candidates, if any, are the names on the paper. */
export const reviewOf = (draft: Draft, start: Start, isOfItem = false): Ask => ({
  type: 'own',
  dialog: (state, onClose) => (
    <Review state={state} given={draft} isOfItem={isOfItem} onStart={start} onClose={onClose} />
  ),
})

/** Starts a question whose terms the chair has in view, after a review if it needs one. */
export function startQuestion(
  state: State,
  draft: Draft,
  { onAsk, start }: { onAsk: (ask: Ask) => void; start: Start },
): void {
  if (needsReview(state, draft)) onAsk(reviewOf(draft, start))
  else start(readied(state, draft))
}

/** A question's terms in words: what it needs, who sees the votes, and who is barred. */
export function TermsView({ state, draft }: { state: State; draft: Draft }): JSX.Element | null {
  const { kind = 'plain', mode = 'named', barred = [], seal, signers } = draft
  if (kind === 'plain') return null
  const majority = majorityOf(state, draft)
  return (
    <ul class="explained terms">
      <li>
        {majority === undefined
          ? refusalText({ code: 'invalidMajority' })
          : ruleOf({ ...draft, kind, majority, roles: rolesOf(draft) })}
      </li>
      <li>{words.review.modes[mode]}</li>
      {seal && <li>{signers ? words.review.signed : words.review.sealed}</li>}
      {barred.length > 0 && <li>{words.review.barred(barred.map((id) => nameIn(state, id)))}</li>}
    </ul>
  )
}

type ReviewProps = { state: State; given: Draft; isOfItem: boolean; onStart: Start; onClose: () => void }

function Review({ state, given, isOfItem, onStart, onClose }: ReviewProps): JSX.Element {
  const { client } = useTools()
  const [asksEach, askEach] = useState(true)
  const item = given.kind === 'plain' ? undefined : itemOf(state, given)
  const listed = isOfItem && given.election && item && item.candidates.length > 0 ? item : null
  const named = listed ? { ...given, answers: candidatesOf(listed).standing.toSorted(byLastName) } : given
  const { election } = named
  const draft: Draft =
    election && isUnopposed(named) && asksEach
      ? { ...named, election: { method: 'each', seats: election.seats } }
      : named
  const [short, silent] = [shortOf(state, draft), silentIn(state, draft)]
  return (
    <AskDialog
      title={short ? words.ask.anyway : words.review.title}
      yes={short || silent.length > 0 ? words.ask.anywayYes : t('start')}
      no={t('cancel')}
      isHarmless={!short}
      onYes={() =>
        onStart(
          readied(state, listed ? { ...draft, answers: paperOf(listed, state.assembly?.rules) } : draft),
        )
      }
      onClose={onClose}
    >
      {short && <p class="alarm">{words.ask.anywayMore(short.here, short.needed)}</p>}
      {item && silent.length > 0 && (
        <div class="alarm">
          <p>{words.review.silent(silent.length)}</p>
          {silent.map(({ user, name }) => (
            <button
              key={name}
              type="button"
              onClick={() =>
                client.give({
                  type: 'stand',
                  item: item.id,
                  accept: true,
                  ...(user === null ? { name } : { user }),
                })
              }
            >
              {ofElections.candidates.acceptedBy(name)}
            </button>
          ))}
        </div>
      )}
      <p>
        <strong dir="auto">{draft.question}</strong>
      </p>
      <p class="hint">
        {t.list(draft.answers)} · {t('minutes', { n: draft.minutes })}
        {item && ` · ${words.review.belongsTo(nameOf(item))}`}
      </p>
      <TermsView state={state} draft={draft} />
      {isUnopposed(named) && (
        <label class="choice">
          <input
            type="checkbox"
            checked={asksEach}
            onChange={({ currentTarget }) => askEach(currentTarget.checked)}
          />
          {words.review.unopposed}
        </label>
      )}
    </AskDialog>
  )
}
