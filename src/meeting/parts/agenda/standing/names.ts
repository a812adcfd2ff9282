// The name of an amendment that is shown by its paragraphs and its mover. Pages import this file, so it must import nothing server-only.

import type { Place } from './data.ts'

type Texts = {
  (
    key: 'place' | 'place.further' | 'places' | 'amendment.changes',
    values?: Readonly<Record<string, string>>,
  ): string
  list: (entries: string[]) => string
}

const maxPlaces = 4

function placesText(places: readonly Place[], t: Texts): string {
  const listed = (all: string[]): string =>
    all.length > maxPlaces ? `${all.slice(0, maxPlaces).join(', ')}\u00a0…` : t.list(all)
  return places.length > 1 && places.every(({ kind }) => kind === 'one')
    ? t('places', { numbers: listed(places.map(({ from }) => from)) })
    : listed(places.map((place, n) => t(n === 0 ? 'place' : 'place.further', place)))
}

/** `t` is the catalogue `vote`. A short motion has no `places`. */
export const amendmentName = (places: readonly Place[], mover: string, t: Texts): string =>
  [placesText(places, t) || t('amendment.changes'), mover].filter(Boolean).join(' · ')
