import type { ComponentChildren, JSX } from 'preact'
import { AssociationName, Logo } from './brand.tsx'

type HeaderProps = {
  title: string
  /** A short status text. */
  children?: ComponentChildren
  /** Controls that are available everywhere on the page. */
  tools?: ComponentChildren
}

/** The header of a page that has no `MemberHeader`. */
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
  /** Whether the connection is healthy, in which case the text is unobtrusive. */
  isWell: boolean
  /** Whether the text is shown even when the connection is healthy. */
  isShown?: boolean
  /** Whether the connection stays down until somebody takes action. */
  isForGood?: boolean
  children?: ComponentChildren
}

/** Shows the connection state. */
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
  /** Whether it affects only screen readers. */
  isForScreenReaders?: boolean
  onToggle: (isOn: boolean) => void
}

/** A toggle among the header's tools. */
export function Toggle({
  name,
  isOn,
  icons: [on, off],
  isForScreenReaders,
  onToggle,
}: ToggleProps): JSX.Element {
  return (
    <button
      type="button"
      class={isForScreenReaders ? 'bare for-ears' : 'bare'}
      aria-pressed={isOn}
      aria-label={name}
      title={name}
      onClick={() => onToggle(!isOn)}
    >
      {isOn ? on : off}
    </button>
  )
}
