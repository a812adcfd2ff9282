import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { presets } from '../../../../meeting/assembly/presets.ts'
import type { Ask } from '../desk-view.tsx'
import { useTools } from '../hooks.ts'
import { isUnderWay } from '../state.ts'
import type { State } from '../state.ts'
import { explainFloor } from '../floor/own-floor.tsx'
import { asOwn, isAlike, ownFrom } from './own.ts'
import { OwnRules } from './own-rules.tsx'
import type { Rules } from './protocol.ts'
import { type Options, optionsOf, RuleOptions } from './rule-options.tsx'
import { SecondCallWarning } from './second-call.tsx'
import { explain } from './sentences.ts'
import { words } from './words.ts'

type RulesProps = { state: State; onAsk: (ask: Ask) => void }

const names = ['pgeu', 'de', 'fr', 'sv'] as const
const choices = [...names, 'own'] as const
type Choice = (typeof choices)[number]

/** Explains a meeting's rules, and lets the chair choose them until it opens. */
export function RulesView({ state, onAsk }: RulesProps): JSX.Element {
  const { assembly } = state
  const [isChanging, change] = useState(false)
  return (
    <section aria-labelledby="desk-rules">
      <h3 id="desk-rules">{words.rules}</h3>
      {assembly && !isChanging ? (
        <>
          <Explained rules={assembly.rules} />
          {assembly.forecast && (
            <button type="button" onClick={() => change(true)}>
              {words.changeRules}
            </button>
          )}
        </>
      ) : (
        <NewRules state={state} onAsk={onAsk} onChosen={() => change(false)} />
      )}
    </section>
  )
}

const sentencesOf = (rules: Rules): string[] => [...explain(rules, words), ...explainFloor(rules)]

const Explained = ({ rules }: { rules: Rules }): JSX.Element => (
  <>
    {rules.call === 2 && rules.firstCallDate && <SecondCallWarning rules={rules} />}
    <ul class="explained">
      {sentencesOf(rules).map((sentence) => (
        <li key={sentence}>{sentence}</li>
      ))}
    </ul>
  </>
)

/** Presets do not say whose counts are withheld, and choosing one must not publish them. */
const withOptions = (rules: Rules, options: Options, known: Rules | undefined): Rules => ({
  ...rules,
  ...options,
  ...(known?.elections?.showAll !== undefined && { elections: { ...known.elections, ...rules.elections } }),
})

/** Lets the chair choose rules, and explains them before they apply. */
function NewRules({ state, onAsk, onChosen }: RulesProps & { onChosen: () => void }): JSX.Element {
  const { client } = useTools()
  const known = state.assembly?.rules
  const inForce =
    known && names.find((name) => isAlike(known, withOptions(presets[name], optionsOf(known), known)))
  const [choice, choose] = useState<Choice>(known ? (inForce ?? 'own') : 'pgeu')
  // A look at a preset leaves these as they were typed.
  const [own, setOwn] = useState<Rules | null>(known && !inForce ? asOwn(known) : null)
  const canSend = state.phase.type === 'in' && !isUnderWay(state, 'rules')
  const [options, setOptions] = useState(optionsOf(known ?? presets.pgeu))
  const rules = withOptions(choice === 'own' ? (own ?? presets.pgeu) : presets[choice], options, known)
  return (
    <form
      class="rules-form"
      onSubmit={(event) => {
        event.preventDefault()
        if (!canSend) return
        onAsk({
          type: 'act',
          title: words.ask.rules,
          more: `${sentencesOf(rules).join(' ')} ${words.ask.rulesMore}`,
          yes: words.ask.rulesYes,
          isHarmless: true,
          onYes() {
            client.give({ type: 'rules', rules })
            onChosen()
          },
        })
      }}
    >
      {!known && <p class="hint">{words.noRules}</p>}
      <fieldset>
        <legend class="hidden">{words.rules}</legend>
        {choices.map((name) => (
          <label key={name} class="choice">
            <input
              type="radio"
              name="rules"
              checked={name === choice}
              onChange={() => {
                if (name === 'own' && !own) setOwn(ownFrom(known ?? rules))
                choose(name)
              }}
            />
            {words.presets[name]}
          </label>
        ))}
      </fieldset>
      {choice === 'own' && own && <OwnRules rules={own} onChange={setOwn} />}
      <RuleOptions rules={rules} onChange={setOptions} />
      <Explained rules={rules} />
      <button class="main" aria-disabled={!canSend}>
        {words.useRules}
      </button>
    </form>
  )
}
