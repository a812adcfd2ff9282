import type { JSX } from 'preact'
import { useEffect, useMemo } from 'preact/hooks'
import { MemberHeader } from '../kit/member-header.tsx'
import { Standing } from '../ballot/step.tsx'
import { joinAddress } from './addresses.ts'
import { isPreview } from './answers.ts'
import { t } from './texts.ts'
import { type VoteProps, Voting } from './voting.tsx'
import { HelpLink } from '../kit/help.tsx'
import { LegalLinks } from '../kit/legal-links.tsx'

/** A member's page of a vote that lasts days, or of the votes before a meeting. */
export function VotePage({ client, vault, visit }: Omit<VoteProps, 'data'>): JSX.Element {
  const { trouble } = client
  const data = trouble === 'dead' ? null : client.data
  const title = data?.title ?? t('title')
  const isOwnQuestion = data?.questions.length === 1 && data.questions[0]?.question === title
  // A visit is made on a shared device, whose history would keep the name.
  const voter = data && !isPreview(data) && !visit ? `${data.you.name} – ` : ''
  useEffect(() => void (document.title = voter + title), [voter, title])
  const owner = data?.secret && `vote ${data.meeting}, member ${data.you.id}`
  // A replaced link keeps the codes of the former one. This has to happen before the ballot reads them.
  useMemo(() => owner && vault.inherit(owner, (name) => name === 'tracker' || name === 'setup'), [owner])
  return (
    <>
      <MemberHeader association={data?.association} title={isOwnQuestion ? t('title') : title}>
        {data && !isPreview(data) && (
          <p class="who">
            <bdi>{data.you.name}</bdi>
          </p>
        )}
      </MemberHeader>
      <main class="step vote">
        {data?.secret?.isKeyLost || data?.areAnswersLost ? (
          <Standing word={t('keyLost')}>
            <p>{t(data.areAnswersLost ? 'refused.answersLost' : 'refused.keyLost')}</p>
          </Standing>
        ) : data ? (
          <Voting client={client} vault={vault} data={data} visit={visit} />
        ) : trouble === 'dead' ? (
          <Standing word={t('dead')}>
            <p>{t('dead.more')}</p>
            <a class="big" href={joinAddress}>
              {t('dead.ask')}
            </a>
          </Standing>
        ) : (
          <Standing sign="wait" word={t(trouble ? 'away.first' : 'loading')} />
        )}
        <LegalLinks>
          <HelpLink to="member/voting-for-days" />
        </LegalLinks>
      </main>
    </>
  )
}

export function Leaving(): JSX.Element {
  useEffect(() => void (document.title = t('title')), [])
  return (
    <>
      <MemberHeader association={undefined} title={t('title')} />
      <main class="step vote">
        <Standing sign="wait" word={t('leaving')}>
          <p>{t('leaving.more')}</p>
        </Standing>
      </main>
    </>
  )
}
