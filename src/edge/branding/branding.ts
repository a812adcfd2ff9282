import { type Brand, brandStyle } from './brand.ts'
import { type Markup, markup } from '../html/markup.ts'

type Whose = Readonly<{ logo: Markup | null; style: string }>

const nobody: Whose = { logo: null, style: '' }
/** Cached for each brand: a logo is large, and refusal pages show it too. */
const made = new WeakMap<Brand, Whose>()

function whose(brand: Brand | null): Whose {
  if (!brand) return nobody
  const known = made.get(brand) ?? {
    logo: brand.logo ? markup`<img class="logo" src="${brand.logo.url}" alt="">` : null,
    style: brandStyle(brand),
  }
  made.set(brand, known)
  return known
}

/** The brand's extra CSS for server-rendered documents; it may be empty. */
export const brandingStyle = (brand: Brand | null): string => whose(brand).style

export type HeaderContent = Readonly<{
  /** A brand's name takes its place. */
  association: string
  /** An `h1`, or a `p` where the page has another heading. */
  title: Markup
  /** What stands at the other end: the member's name, or a document's controls. */
  beside?: Markup
}>

/** The header of a server-rendered document, matching that of members' pages (client/kit/member-header.tsx). */
export function documentHeader(brand: Brand | null, { association, title, beside }: HeaderContent): Markup {
  return markup`<header class="member-top">
${whose(brand).logo}<div class="member-names"><bdi class="association">${brand?.name ?? association}</bdi>${title}</div>
${beside ?? null}</header>
`
}

/** The header of a notice page: the brand's logo and name, or null without a brand. */
export const noticeHeader = (brand: Brand | null): Markup | null =>
  brand && documentHeader(brand, { association: '', title: markup`` })
