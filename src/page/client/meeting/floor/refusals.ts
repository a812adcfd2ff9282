import type { Language } from '../../kit/language.ts'

const en = {
  'You have asked already': 'You have asked for the floor already.',
  'The list of speakers is closed': 'The list of speakers is closed. A point of order is heard all the same.',
  'There is nobody on the list': 'There is nobody on the list.',
  'Nobody has the floor': 'Nobody is speaking at the moment.',
  'This speech has no time limit': 'This speech has no time limit.',
  'Nobody asks for a show of hands': 'The show of hands is over.',
  'Raise your hand: only who has the floor may write now':
    'Only who has the floor may write now: please raise your hand.',
}

type Refusals = Record<keyof typeof en, string>

const de: Refusals = {
  'You have asked already': 'Sie haben sich schon gemeldet.',
  'The list of speakers is closed':
    'Die Redeliste ist geschlossen. Zur Geschäftsordnung können Sie sich trotzdem melden.',
  'There is nobody on the list': 'Niemand hat sich gemeldet.',
  'Nobody has the floor': 'Im Moment spricht niemand.',
  'This speech has no time limit': 'Diese Rede hat keine begrenzte Zeit.',
  'Nobody asks for a show of hands': 'Das Handzeichen ist vorbei.',
  'Raise your hand: only who has the floor may write now':
    'Schreiben kann jetzt nur, wer das Wort hat: Bitte melden Sie sich.',
}

const fr: Refusals = {
  'You have asked already': 'Vous avez déjà demandé la parole.',
  'The list of speakers is closed': 'La liste des orateurs est close. Une motion d’ordre reste possible.',
  'There is nobody on the list': 'Personne ne demande la parole.',
  'Nobody has the floor': 'Personne n’a la parole en ce moment.',
  'This speech has no time limit': 'Cette intervention n’a pas de durée limitée.',
  'Nobody asks for a show of hands': 'Le vote à main levée est terminé.',
  'Raise your hand: only who has the floor may write now':
    'Seule la personne qui a la parole peut écrire : demandez la parole.',
}

const sv: Refusals = {
  'You have asked already': 'Du har redan begärt ordet.',
  'The list of speakers is closed': 'Talarlistan är stängd. En ordningsfråga går alltid att väcka.',
  'There is nobody on the list': 'Ingen har begärt ordet.',
  'Nobody has the floor': 'Ingen har ordet just nu.',
  'This speech has no time limit': 'Inlägget har ingen tidsgräns.',
  'Nobody asks for a show of hands': 'Handuppräckningen är över.',
  'Raise your hand: only who has the floor may write now':
    'Bara den som har ordet kan skriva nu: begär ordet.',
}

/** Translations of the server's floor errors. */
export const floorRefusals: Readonly<Record<Language, Refusals>> = { en, de, fr, sv }
