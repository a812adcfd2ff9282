import type { JSX } from 'preact'
import { runOffIn } from '../../../../meeting/voting/seats.ts'
import { t as deskText } from '../../forms/terms/texts.ts'
import { call, Fault, goTo, useAction } from '../hooks.ts'
import type { SectionProps } from '../section.ts'
import type { DeskData } from '../../../../meeting/long/data.ts'
import { t } from './texts.ts'
import { shortened } from '../../../../edge/text/shortened.ts'

/** Leaves room in a title for the word that is added. */
const maxKept = 75

/** Leads from a result with undecided seats to its run-off, which is ready to be sent. */
export function RunOff({ desk, onChange }: SectionProps & { desk: DeskData }): JSX.Element | null {
  const action = useAction(t)
  const undecided = desk.questions.filter((question) =>
    desk.results?.some((result) => result.item === question.item && runOffIn({ ...question, ...result })),
  )
  if (undecided.length === 0) return null
  if (undecided.every(({ item }) => desk.erasedRunOffs.includes(item)))
    return <p class="caution">{t('runOff.erased')}</p>
  const make = async (): Promise<void> => {
    const title = deskText('usual.runOff', { question: shortened(desk.title, maxKept) })
    const { id } = await call('POST', `/meetings/${desk.meeting}/runoff`, { title })
    await onChange()
    goTo(`vote/${id}`)
  }
  return (
    <section class="card stack">
      <p dir="auto">{t('runOff.about', { questions: t.list(undecided.map(({ question }) => question)) })}</p>
      <div class="row">
        <button type="button" aria-busy={action.isBusy} onClick={() => action.run(make)}>
          {t('runOff')}
        </button>
      </div>
      <Fault>{action.fault}</Fault>
    </section>
  )
}
