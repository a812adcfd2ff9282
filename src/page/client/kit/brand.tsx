import type { JSX } from 'preact'

/** The association's branding, which the server embeds in the page; null if none is configured. */
export const brand = read()

function read(): { name: string; logo: string | null } | null {
  const text = document.getElementById('brand')?.textContent
  return text ? (JSON.parse(text) as { name: string; logo: string | null }) : null
}

/** The association's logo, or Plenum's mark. The association's name appears beside it. */
export function Logo(): JSX.Element {
  return brand?.logo ? <img class="logo" src={brand.logo} alt="" /> : <span class="mark" />
}

/** The association's name, if it is known. */
export function AssociationName(): JSX.Element | null {
  return (
    brand && (
      <span class="association" lang="" dir="auto">
        {brand.name}
      </span>
    )
  )
}
