import type { JSX } from 'preact'
import english from '../../../texts/en/warnings.json' with { type: 'json' }
import type { Values } from '../../../texts/texts.ts'
import { catalogue } from '../kit/texts.ts'

const t = catalogue(english)

type Lead = Extract<keyof typeof english, `${'box' | 'always'}.${string}`>

type Props = Readonly<{
  lead: Lead | Lead[]
  /** What the box depends on, if anything. */
  when?: 'close' | 'otherOutcome' | 'otherMajority' | 'unrepeated' | 'changed' | 'invited'
  n?: number
  values?: Values
}>

/** Shows an officer the sentence of the box that their act will give. */
export function BoxAhead({ lead, when, n = 1, values }: Props): JSX.Element {
  const sentence = [lead]
    .flat()
    .map((one) => t(one, { n, count: t.number(n), ...values }))
    .join(' ')
  return (
    <p class="hint box-ahead" dir="auto">
      {t('ahead', { when: when ?? 'always', sentence })}
    </p>
  )
}

/** For the question that comes before a change under votes in advance. `lapsing` is that value of its refusal. */
export const DroppedAdvanceBox = ({ lapsing }: { lapsing: unknown }): JSX.Element | null =>
  typeof lapsing === 'number' && lapsing > 0 ? (
    <BoxAhead lead="box.advanceDropped" when="close" n={lapsing} />
  ) : null
