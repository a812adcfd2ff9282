import type { JSX } from 'preact'
import { MainButton, Title } from '../../ballot/step.tsx'
import { useGive } from '../../live/send.ts'
import type { State } from '../../live/state.ts'
import { t } from '../../proceedings/texts.ts'

export const isAskedIfBack = ({ sitting, meeting }: State): boolean =>
  sitting?.isAsked === true && meeting?.state === 'open'

/** For a page that has stayed open over a break. */
export function AreYouBack({ state }: { state: State }): JSX.Element {
  const give = useGive(state)
  return (
    <section class="step" role="status">
      <Title>{t('sitting.ask')}</Title>
      <p>{t('sitting.resumed')}</p>
      <MainButton label={t('sitting.back')} onPress={give({ type: 'back' })} />
    </section>
  )
}
