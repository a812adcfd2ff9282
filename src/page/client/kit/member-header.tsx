import type { ComponentChildren, JSX } from 'preact'
import { brand, Logo } from './brand.tsx'

type MemberHeaderProps = {
  /** A brand's name takes its place. */
  association: string | undefined
  title: string | undefined
  /** What stands at the other end, such as the member's name. */
  children?: ComponentChildren
}

/** The header of members' pages. `documentHeader()` in src/edge/branding/branding.ts writes the same on the server. */
export function MemberHeader({ association, title, children }: MemberHeaderProps): JSX.Element {
  return (
    <header class="member-top">
      {brand?.logo && <Logo />}
      <div class="member-names">
        <bdi class="association">{brand?.name ?? association}</bdi>
        <h1 dir="auto">{title}</h1>
      </div>
      {children}
    </header>
  )
}
