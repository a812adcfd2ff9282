import type { ComponentChildren, JSX } from 'preact'
import { AssociationName, Logo } from './brand.tsx'

type HeaderProps = {
  title: string
  /** How things stand: in words, and as little as that takes. */
  children?: ComponentChildren
  /** Controls that are available everywhere on the page. */
  tools?: ComponentChildren
}

/** The header of every page. */
export function Header({ title, children, tools }: HeaderProps): JSX.Element {
  return (
    <header class="top">
      <Logo />
      <div class="title">
        <h1 dir="auto">{title}</h1>
        <div class="standing">
          <AssociationName />
          {children}
        </div>
      </div>
      {tools && <div class="tools">{tools}</div>}
    </header>
  )
}

type ConnectionProps = {
  /** The state as text. Screen readers announce only this. */
  words: string
  /** Whether it is as it should be: then it is for those who ask. */
  isWell: boolean
  /** Whether that is shown all the same. */
  isShown?: boolean
  /** Whether it stays lost unless somebody does something. */
  isForGood?: boolean
  children?: ComponentChildren
}

/** How the connection is. */
export function Connection(props: ConnectionProps): JSX.Element {
  const { words, isWell, isShown, isForGood, children } = props
  const look = isWell ? (isShown ? 'pill on' : 'hidden') : isForGood ? 'trouble for-good' : 'trouble'
  return (
    <div class={look}>
      <span role="status">{words}</span>
      {children}
    </div>
  )
}

type ToggleProps = {
  name: string
  isOn: boolean
  icons: readonly [on: JSX.Element, off: JSX.Element]
  /** Whether it changes only what is read out. */
  isForEars?: boolean
  onToggle: (isOn: boolean) => void
}

/** A switch among the tools. */
export function Toggle({ name, isOn, icons: [on, off], isForEars, onToggle }: ToggleProps): JSX.Element {
  return (
    <button
      type="button"
      class={isForEars ? 'bare for-ears' : 'bare'}
      aria-pressed={isOn}
      aria-label={name}
      title={name}
      onClick={() => onToggle(!isOn)}
    >
      {isOn ? on : off}
    </button>
  )
}
