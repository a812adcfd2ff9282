import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useId, useState } from 'preact/hooks'
import {
  isSamePerson,
  lacksProposer,
  longLimits,
  type Named,
  nominationsEach,
  type Nominee,
  type VoteData,
  type WrittenQuestion,
} from '../../../meeting/long/data.ts'
import { LimitedText, words } from '../ballot/participation.tsx'
import { MainButton } from '../ballot/step.tsx'
import { AskDialog } from '../kit/dialog.tsx'
import { request } from '../kit/request.ts'
import { linkPath } from './addresses.ts'
import type { Fate } from './client.ts'
import { Progress, useSending } from './sending.tsx'
import { t } from './texts.ts'
import type { VoteProps } from './voting.tsx'
import { fits } from '../kit/limited.tsx'

export type NominationsProps = VoteProps & { question: WrittenQuestion }

const hasSeconded = ({ you }: VoteData, one?: Nominee): boolean =>
  one?.seconders?.some(({ member }) => member === you.id) === true

type ActProps = NominationsProps & {
  act: 'nominate' | 'second' | 'unsecond'
  nominee: Named
  onDone?: () => void
}

/** A button that asks first, since a member cannot take these acts back. */
function Act({ client, data, question, act, nominee, onDone }: ActProps): JSX.Element {
  const [isAsking, setAsking] = useState(false)
  const [statement, type] = useState('')
  const sending = useSending(client)
  const [{ item }, { member, name }] = [question, nominee]
  const fateIn = ({ questions }: VoteData): Fate => {
    const stored = questions
      .find((one) => one.item === item)
      ?.nominees?.find((one) => isSamePerson(one, nominee))
    const isDone =
      act === 'nominate'
        ? stored?.proposer?.member === data.you.id
        : hasSeconded(data, stored) === (act === 'second')
    return isDone ? 'stored' : 'missing'
  }
  const send = async (): Promise<void> => {
    const body = { item, act, nominee: { member, name }, statement }
    if (await sending.send({ route: 'vote.nomination', body, fateIn })) onDone?.()
  }
  const isListed = question.nominees?.some((one) => isSamePerson(one, nominee))
  const nominating = isListed ? 'propose' : member === null ? 'outsider' : 'nominate'
  const kind = act === 'nominate' ? nominating : act
  const label = t(`backing.${kind}`, { name })
  return (
    <>
      <MainButton
        look="quiet"
        label={label}
        onPress={sending.state === 'idle' ? () => setAsking(true) : null}
      />
      <Progress {...sending} />
      {isAsking && (
        <AskDialog
          title={label}
          yes={t('backing.yes')}
          no={t('backing.no')}
          isHarmless
          isIncomplete={!fits(statement, longLimits.statement)}
          onYes={() => void send()}
          onClose={() => setAsking(false)}
        >
          <p>{t(`backing.${kind}.about`, { question: question.question })}</p>
          {kind === 'outsider' && (
            <LimitedText
              label={words('statement')}
              text={statement}
              max={longLimits.statement}
              onType={type}
            />
          )}
        </AskDialog>
      )}
    </>
  )
}

export function Seconding(props: NominationsProps & { nominee: Nominee }): ComponentChildren {
  const { data, nominee } = props
  if (hasSeconded(data, nominee)) return nominee.isRevised && <Act {...props} act="unsecond" />
  const isOwn = [nominee.member, nominee.proposer?.member].includes(data.you.id)
  if (!isOwn && lacksProposer(data.terms, nominee)) return <Act {...props} act="nominate" />
  return !isOwn && !!data.terms.seconders && <Act {...props} act="second" />
}

type Found = { members: Named[]; hasMore?: true }

const searchAfterMs = 300

/** A name is offered as a non-member's only if the search finds nobody, so that no member is entered as one by a slip. */
export function Nominate(props: NominationsProps): JSX.Element {
  const { data, question } = props
  const id = useId()
  const [typed, type] = useState('')
  const [found, setFound] = useState<Found | 'failed' | null>(null)
  const name = typed.replace(/\s+/g, ' ').replace(/\p{C}/gu, '').trim()
  useEffect(() => {
    setFound(null)
    if (name.length < 2) return
    let isCurrent = true
    const search = async (): Promise<Found | 'failed'> => {
      const answer = await request(`${linkPath}/vote.members?search=${encodeURIComponent(name)}`)
      return answer.ok ? ((await answer.json()) as Found) : 'failed'
    }
    const take = (members: typeof found): void => {
      if (isCurrent) setFound(members)
    }
    const timer = setTimeout(() => void search().then(take, () => take('failed')), searchAfterMs)
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [name])
  const isForMembers = (data.terms.standingGroup ?? data.terms.standingDays) !== undefined
  const answer = found === 'failed' ? null : found
  const members = answer?.members.filter(({ member }) => member !== data.you.id) ?? []
  const hint = answer?.hasMore ? 'backing.more' : 'backing.hint'
  const offered = answer?.members.length === 0 && !isForMembers ? [{ member: null, name }] : members
  return (
    <div class="candidacy">
      <label for={id}>
        <b>{t('backing.search')}</b>
      </label>
      <input
        id={id}
        type="search"
        dir="auto"
        autocomplete="off"
        value={typed}
        onInput={({ currentTarget }) => type(currentTarget.value)}
      />
      {offered.map((one) => (
        <Act key={one.member} {...props} act="nominate" nominee={one} onDone={() => type('')} />
      ))}
      <p class="hint" role="status">
        {t(found === 'failed' ? 'backing.failed' : hint, { max: nominationsEach(question) })}
      </p>
    </div>
  )
}
