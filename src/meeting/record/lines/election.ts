import type { Translations } from '../system-lines.ts'

/** System lines about elections. */
export const electionLines: Translations = {
  'Votes against {}: {}': { de: 'Stimmen gegen {}: {}', fr: 'Voix contre {} : {}', sv: 'Röster mot {}: {}' },
  'Blank papers: {}': {
    de: 'Leere Stimmzettel: {}',
    fr: 'Bulletins blancs : {}',
    sv: 'Blanka valsedlar: {}',
  },
  "Question # elects # of #, with []; votes are cast on Plenum's page": {
    de: 'Frage # ist eine Wahl: # von #, []; abgestimmt wird auf der Seite von Plenum',
    fr: 'La question # est une élection : # sur #, [] ; on vote sur la page de Plenum',
    sv: 'Fråga # är ett personval: # av #, []; man röstar på Plenums sida',
  },
  'Elected: {}, by # of # (# %), # needed of []': {
    de: 'Gewählt ist {}, mit # von # (# %), # nötig ([])',
    fr: 'Élection de {}, par # sur # (# %), il en fallait # ([])',
    sv: 'Vald är {}, med # av # (# %), # behövdes ([])',
  },
  'Elected: {}, by # of # (# %)': {
    de: 'Gewählt ist {}, mit # von # (# %)',
    fr: 'Élection de {}, par # sur # (# %)',
    sv: 'Vald är {}, med # av # (# %)',
  },
  'Elected by lot: {}, by # of # (# %), # needed of []': {
    de: 'Durch das Los gewählt ist {}, mit # von # (# %), # nötig ([])',
    fr: 'Élection par tirage au sort de {}, avec # sur # (# %), il en fallait # ([])',
    sv: 'Vald genom lottning är {}, med # av # (# %), # behövdes ([])',
  },
  'Elected by lot: {}, by # of # (# %)': {
    de: 'Durch das Los gewählt ist {}, mit # von # (# %)',
    fr: 'Élection par tirage au sort de {}, avec # sur # (# %)',
    sv: 'Vald genom lottning är {}, med # av # (# %)',
  },
  'Not elected: {}, by # of # (# %), # needed of []': {
    de: 'Nicht gewählt ist {}, mit # von # (# %), # nötig ([])',
    fr: 'Pas d’élection de {}, avec # sur # (# %), il en fallait # ([])',
    sv: 'Inte vald är {}, med # av # (# %), # behövdes ([])',
  },
  'Not elected: {}, by # of # (# %)': {
    de: 'Nicht gewählt ist {}, mit # von # (# %)',
    fr: 'Pas d’élection de {}, avec # sur # (# %)',
    sv: 'Inte vald är {}, med # av # (# %)',
  },
  'Not elected: {}; the votes are not shown': {
    de: 'Nicht gewählt ist {}; die Stimmen werden nicht genannt',
    fr: 'Pas d’élection de {} ; les voix ne sont pas indiquées',
    sv: 'Inte vald är {}; röstetalet redovisas inte',
  },
  'Equal votes for the last seat, which nobody has: {}': {
    de: 'Stimmengleichheit um den letzten Platz, der frei bleibt: {}',
    fr: 'Égalité des voix pour le dernier siège, qui reste vacant : {}',
    sv: 'Lika röstetal om den sista platsen, som ingen får: {}',
  },
  'The best, for a run-off: {}': {
    de: 'Die Besten, für eine Stichwahl: {}',
    fr: 'En tête, pour un second tour : {}',
    sv: 'Främst, för en ny omgång: {}',
  },
  'Seats that nobody has: #': {
    de: 'Unbesetzte Plätze: #',
    fr: 'Sièges vacants : #',
    sv: 'Platser utan någon vald: #',
  },
}

/** Phrases for voting methods, and for the base of an election's majority. */
export const electionPhrases: Translations = {
  'the papers with a name': {
    de: 'Stimmzettel mit Namen',
    fr: 'bulletins avec un nom',
    sv: 'valsedlar med namn',
  },
  'all papers': { de: 'alle Stimmzettel', fr: 'tous les bulletins', sv: 'alla valsedlar' },
  'one name a paper': {
    de: 'ein Name je Stimmzettel',
    fr: 'un nom par bulletin',
    sv: 'ett namn per valsedel',
  },
  'up to one name for each seat': {
    de: 'höchstens so viele Namen wie Plätze',
    fr: 'au plus un nom par siège',
    sv: 'högst ett namn per plats',
  },
  'any number of names': {
    de: 'beliebig viele Namen',
    fr: 'autant de noms que l’on veut',
    sv: 'hur många namn som helst',
  },
  'yes or no for each name': {
    de: 'Ja oder Nein zu jedem Namen',
    fr: 'oui ou non pour chaque nom',
    sv: 'ja eller nej till varje namn',
  },
}
