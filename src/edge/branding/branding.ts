import { type Brand, brandStyle } from './brand.ts'
import { type Markup, markup } from '../html/markup.ts'

type Whose = Readonly<{ logo: Markup; name: Markup | null; style: string }>

const nobody: Whose = { logo: markup`<span class="mark"></span>`, name: null, style: '' }
/** Cached for each brand: a logo is large, and refusal pages show it too. */
const made = new WeakMap<Brand, Whose>()

function whose(brand: Brand | null): Whose {
  if (!brand) return nobody
  const known = made.get(brand) ?? {
    logo: brand.logo ? markup`<img class="logo" src="${brand.logo.url}" alt="">` : nobody.logo,
    name: markup`<span class="association" lang="" dir="auto">${brand.name}</span>`,
    style: brandStyle(brand),
  }
  made.set(brand, known)
  return known
}

/** The brand's extra CSS for server-rendered documents; it may be empty. */
export const brandingStyle = (brand: Brand | null): string => whose(brand).style

/**
 * The header of a server-rendered document, matching the pages' (client/kit/header.tsx). `tools` holds its
 * controls.
 */
export function documentHeader(brand: Brand | null, title: string, tools: Markup): Markup {
  const { logo, name } = whose(brand)
  return markup`<header class="top">
${logo}<div class="title"><p class="name-of">${title}</p>${name && markup`<div class="standing">${name}</div>`}</div>
<div class="tools">${tools}</div>
</header>
`
}

/** The header of a notice page: the brand's logo and name, or null without a brand. */
export function noticeHeader(brand: Brand | null): Markup | null {
  const { logo, name } = whose(brand)
  return (
    name &&
    markup`<header class="top">
${logo}<div class="title"><p class="name-of">${name}</p></div>
</header>
`
  )
}
