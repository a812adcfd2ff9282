import type { JSX } from 'preact'
import type { Floor } from '../live/assembly/floor.ts'
import { t as ofMembers } from '../proceedings/texts.ts'
import { TimeLeft } from '../proceedings/time-left.tsx'
import { t } from './texts.ts'

type SpeakerProps = { floor: Floor; speaker: Exclude<Floor['speaker'], null> }

/** The maximum number of waiting speakers shown by name. */
const maxNext = 3

/** Shows the speaker, their remaining time, and the next speakers. */
export function SpeakerView({ floor, speaker }: SpeakerProps): JSX.Element {
  const next = floor.queue.slice(0, maxNext)
  return (
    <section class="speaker" aria-labelledby="speaker">
      <p class="eyebrow">{t(`speech.${speaker.kind}`)}</p>
      <h2 id="speaker" dir="auto">
        {speaker.name}
      </h2>
      <TimeLeft floor={floor} />
      {next.length > 0 && (
        <p class="ending">
          {t('next')}{' '}
          {next.map(({ number, name }, index) => (
            <span key={number}>
              {index > 0 && ', '}
              <bdi>{name}</bdi>
            </span>
          ))}
        </p>
      )}
    </section>
  )
}

/** The one-line form of `SpeakerView`, used while something else is shown. */
export const SpeakerFigure = ({ floor, speaker }: SpeakerProps): JSX.Element => (
  <p class="figure speaks">
    <strong dir="auto">{ofMembers(`floor.speaks.${speaker.kind}`, { name: speaker.name })}</strong>{' '}
    <TimeLeft floor={floor} />
  </p>
)

/** Shows the question of a show of hands and the count so far. */
export const HandsView = ({ hands }: { hands: Exclude<Floor['hands'], null> }): JSX.Element => (
  <section aria-labelledby="hands">
    <p class="eyebrow">{t('hands')}</p>
    <h2 id="hands" dir="auto">
      {hands.question}
    </h2>
    <p class="verdict">{t('handsSoFar', { yes: hands.yes, no: hands.no })}</p>
  </section>
)
