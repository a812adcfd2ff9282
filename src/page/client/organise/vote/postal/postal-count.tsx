import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { DeskPost } from '../../../../../meeting/long/secret/data.ts'
import { Encrypting, PostalEntry, withProgress } from '../../../forms/count/postal-entry.tsx'
import { PostalSheet } from '../../../forms/count/postal-sheet.tsx'
import { t as countText } from '../../../forms/count/texts.ts'
import { Asking, Field } from '../../hooks.ts'
import { askDesk } from '../desk.ts'
import { t } from '../texts.ts'
import { PostalPapers } from './papers.tsx'
import { Slips } from './slips.tsx'
import type { StepProps } from './step.ts'

type Props = StepProps & { reload: () => Promise<void> }
type Step = 'slips' | 'papers' | 'check'

function dueStep({ slips, entry }: DeskPost): Step {
  if (entry) return entry.isOutdated ? 'papers' : 'check'
  return slips.length > 0 ? 'papers' : 'slips'
}

/** The three steps of counting postal ballots. `onDone` follows the confirmation. */
export function PostalCount({ reload, ...props }: Props): JSX.Element {
  const { post } = props
  const [chosen, choose] = useState(() => dueStep(post))
  // Somebody else may have changed the slips.
  const step = chosen === 'check' ? dueStep(post) : chosen
  const thenTo = (next: Step) => (): Promise<void> => reload().then(() => choose(next))
  const backTo = (former: Step): JSX.Element => (
    <button type="button" class="link" onClick={() => choose(former)}>
      {t('post.back', { step: former })}
    </button>
  )
  return (
    <>
      <div class="spread">
        <h3>{t('post.step', { step })}</h3>
        {step !== 'slips' && backTo(step === 'check' ? 'papers' : 'slips')}
      </div>
      {step === 'slips' && <Slips {...props} onDone={thenTo('papers')} />}
      {step === 'papers' && <PostalPapers {...props} onDone={thenTo('check')} />}
      {step === 'check' && <Confirming {...props} reload={reload} />}
    </>
  )
}

function Confirming({
  desk: { meeting, title, questions },
  post,
  onDone,
  reload,
}: Props): JSX.Element | null {
  const { entry, isOwn, mayConfirm } = post
  const [witness, setWitness] = useState('')
  if (!entry) return null
  const label = isOwn ? t('post.alone') : countText('count.confirm')
  return (
    <>
      <p role="status">{isOwn ? t('post.awaitsOther') : countText('count.check', { name: entry.by })}</p>
      {isOwn && !mayConfirm && (
        <p>
          {t('post.handOver')} <a href={`#vote/${meeting}`}>{t('back')}</a>
        </p>
      )}
      <section class="card stack">
        <PostalEntry post={post} questions={questions} />
      </section>
      <PostalSheet title={title} post={post} questions={questions} />
      <Encrypting post={post} />
      {mayConfirm && (
        <div class="row">
          {/* Another entry closes the dialog, so that nobody confirms numbers that they have not seen. */}
          <Asking
            key={entry.version}
            label={label}
            title={label}
            yes={countText('count.confirm')}
            onYes={() =>
              withProgress(askDesk(meeting, 'postconfirm', { version: entry.version, witness }), reload).then(
                onDone,
              )
            }
          >
            <p>{t('post.final')}</p>
            {post.goesIntoBox && <p>{countText('post.sheet.last')}</p>}
            {isOwn && (
              <Field label={t('post.witness')} hint={t('post.alone.about')}>
                <input
                  dir="auto"
                  value={witness}
                  onInput={({ currentTarget }) => setWitness(currentTarget.value)}
                />
              </Field>
            )}
          </Asking>
        </div>
      )}
    </>
  )
}

/** Leads from the overview to the count. */
export const AwaitsPost = ({ meeting, post }: { meeting: number; post: DeskPost }): JSX.Element => (
  <section class="card stack">
    <p>{t('post.waits', { step: dueStep(post) })}</p>
    <div class="row">
      <a class="button main" href={`#vote/${meeting}/post`}>
        {t('post.go', { step: dueStep(post) })}
      </a>
    </div>
  </section>
)
