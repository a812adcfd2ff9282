import type { ComponentChildren, JSX } from 'preact'
import { Contained } from '../kit/contained.tsx'
import { Check } from '../kit/icons.tsx'
import { linked } from '../kit/linked.tsx'

/** A longer title is set in smaller type. */
const shortTitle = 60

/** The heading of a step, which takes the focus when the step begins. */
export const Title = ({ id, children }: { id?: string | undefined; children: string }): JSX.Element => (
  <h2
    id={id}
    class={children.length > shortTitle ? 'step-title long' : 'step-title'}
    dir="auto"
    tabIndex={-1}
  >
    {children}
  </h2>
)

type MainProps = {
  label: string
  /** Null while it cannot be pressed. */
  onPress: (() => void) | null
  look?: keyof typeof looks
}

const looks = { main: 'main big', other: 'big', slim: 'main slim', quiet: 'slim' }

/** The main button. The next step's button takes its place, so the second click of a double click is ignored. */
export const MainButton = ({ label, onPress, look = 'main' }: MainProps): JSX.Element => (
  <button
    type="button"
    class={looks[look]}
    aria-disabled={!onPress}
    onClick={({ detail }) => detail < 2 && onPress?.()}
  >
    {label}
  </button>
)

export const Link = ({ children, onPress }: { children: string; onPress: () => void }): JSX.Element => (
  <button type="button" class="link" onClick={onPress}>
    {children}
  </button>
)

type StandingProps = {
  sign?: 'tick' | 'wait'
  word: string
  /** Who has voted. Two members may share a phone. */
  voter?: string | undefined
  children?: ComponentChildren
}

/** Where the user's vote stands while there is nothing to mark. Only a stored vote has the tick. */
export const Standing = ({ sign, word, voter, children }: StandingProps): JSX.Element => (
  <div class="step-middle">
    {sign && <span class={`cast-${sign}`}>{sign === 'tick' && <Check />}</span>}
    <p class="cast-word" role="status">
      {word}
    </p>
    {voter && <p dir="auto">{voter}</p>}
    {children}
  </div>
)

function bringIntoView(element: Element | null): void {
  element?.scrollIntoView({ block: 'nearest' })
}

/** A text that the reader must act on. */
export const Alarm = ({ text }: { text: string }): JSX.Element => (
  <p ref={bringIntoView} class="alarm" role="alert">
    {text}
  </p>
)

const Linked = ({ text }: { text: string }): JSX.Element => <>{linked(text)}</>

/** A text that somebody has typed, with its addresses as links. */
export const TypedText = ({ text }: { text: string }): JSX.Element => (
  <Contained instead={text} until={text}>
    <Linked text={text} />
  </Contained>
)
