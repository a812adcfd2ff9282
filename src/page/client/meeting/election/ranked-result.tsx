import type { JSX } from 'preact'
import type { RankedCount, Stage } from '../../../../meeting/assembly/data.ts'
import { bltAddress } from '../assembly/secret.ts'
import { pickSentence } from './sentences.ts'
import { words } from './words.ts'

const { ranked } = words

type CountProps = { answers: readonly string[]; count: RankedCount }

/** How a ranked count came to its result. It has neither stages nor pairs if the rules withhold numbers. */
export function RankedResult({ poll, answers, count }: CountProps & { poll: number }): JSX.Element {
  const { stages, pairs, settled } = count
  return (
    <div class="ranked">
      {(stages.length > 0 || pairs) && (
        <details>
          <summary>{pairs ? ranked.pairs : ranked.stages}</summary>
          {pairs ? <Pairs answers={answers} count={count} /> : <Stages answers={answers} count={count} />}
          {settled.map((tie, index) => (
            <p key={index}>
              {ranked.level(tie.among.map((name) => answers[name] ?? ''))} {pickSentence(answers, tie, words)}
            </p>
          ))}
        </details>
      )}
      <a class="link" href={bltAddress(poll)} download>
        {ranked.blt}
      </a>
    </div>
  )
}

/** Every digit of the count is shown, so the number is not passed through a float. */
const votesText = (votes: string): string =>
  votes.replace(/\.0+$|(\.\d*?)0+$/, '$1').replace('.', ranked.decimalPoint)

const titleOf = ({ step, candidate }: Stage, answers: readonly string[]): string =>
  step === 'first' || step === 'balance' ? ranked[step] : ranked.picked[step](answers[candidate ?? -1] ?? '')

function Stages({ answers, count: { stages } }: CountProps): JSX.Element {
  const isOutAt = (name: number, stage: number): boolean =>
    stages.slice(0, stage + 1).some(({ step, candidate }) => step === 'exclusion' && candidate === name)
  return (
    <>
      {stages.map((stage, index) => (
        <table key={index}>
          <caption>
            {index + 1}. {titleOf(stage, answers)}
          </caption>
          <tbody>
            {answers.map(
              (answer, name) =>
                !isOutAt(name, index) && (
                  <tr key={name}>
                    <th scope="row">
                      <bdi>{answer}</bdi>{' '}
                      {stage.elected.includes(name) && <span class="tag">{words.isElected}</span>}
                    </th>
                    <td>{votesText(stage.votes[name] ?? '')}</td>
                  </tr>
                ),
            )}
            {(['exhausted', 'quota'] as const).map((sum) => (
              <tr key={sum} class="hint">
                <th scope="row">{ranked[sum]}</th>
                <td>{votesText(stage[sum])}</td>
              </tr>
            ))}
          </tbody>
        </table>
      ))}
    </>
  )
}

/** The names are in the order of the count, and a column is headed by the number of its name's row. */
function Pairs({ answers, count: { pairs = [], order = [] } }: CountProps): JSX.Element {
  const names = [...new Set([...order, ...answers.keys()])]
  const votesOf = (name: number, other: number): string => pairs[name]?.[other] ?? ''
  return (
    <>
      <p class="hint">{ranked.pairsMore}</p>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a wide table is scrolled by keys */}
      <div class="pairs" role="region" aria-label={ranked.pairs} tabIndex={0}>
        <table>
          <thead>
            <tr>
              <td>&nbsp;</td>
              {names.map((name, index) => (
                <th key={name} scope="col">
                  {index + 1} <span class="hidden">{answers[name]}</span>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {names.map((name, index) => (
              <tr key={name}>
                <th scope="row">
                  {index + 1}. <bdi>{answers[name]}</bdi>
                </th>
                {names.map((other) => (
                  <td
                    key={other}
                    class={Number(votesOf(name, other)) > Number(votesOf(other, name)) ? 'wins' : ''}
                  >
                    {other === name ? '–' : votesText(votesOf(name, other))}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </>
  )
}
