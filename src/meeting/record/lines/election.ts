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
  'Question # is counted by []; may vote: #': {
    de: 'Frage # wird ausgezählt nach []; stimmberechtigt: #',
    fr: 'La question # est dépouillée selon [] ; peuvent voter : #',
    sv: 'Fråga # räknas enligt []; får rösta: #',
  },
  'Question #: a name without a rank []': {
    de: 'Frage #: ein Name ohne Rang []',
    fr: 'Question # : un nom sans rang []',
    sv: 'Fråga #: ett namn utan rang []',
  },
  'Question #: the votes for each name are its first preferences': {
    de: 'Frage #: die Stimmen bei jedem Namen sind seine Erstpräferenzen',
    fr: 'Question # : les voix de chaque nom sont ses premières préférences',
    sv: 'Fråga #: rösterna för varje namn är dess förstahandsröster',
  },
  'Question #: the numbers of the count are not shown': {
    de: 'Frage #: die Zahlen der Auszählung werden nicht genannt',
    fr: 'Question # : les chiffres du dépouillement ne sont pas indiqués',
    sv: 'Fråga #: sammanräkningens siffror redovisas inte',
  },
  'Ranking {}: {}': { de: 'Rangfolge {}: {}', fr: 'Classement {} : {}', sv: 'Rangordning {}: {}' },
  'Elected: {}, by the ranks': {
    de: 'Gewählt ist {}, nach den Rangfolgen',
    fr: 'Élection de {}, d’après les classements',
    sv: 'Vald är {}, enligt rangordningarna',
  },
  'Not elected: {}': { de: 'Nicht gewählt ist {}', fr: 'Pas d’élection de {}', sv: 'Inte vald är {}' },
  'The count waits for a lot; whoever is drawn []: {}': {
    de: 'Die Auszählung wartet auf das Los; wer gezogen wird, []: {}',
    fr: 'Le dépouillement attend un tirage au sort ; la personne tirée [] : {}',
    sv: 'Sammanräkningen väntar på lottning; den som dras []: {}',
  },
  'A tie is settled []: {} []': {
    de: 'Ein Gleichstand ist entschieden []: {} []',
    fr: 'Une égalité est départagée [] : {} []',
    sv: 'Lika röstetal avgörs []: {} []',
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
  'names in order of preference': {
    de: 'Namen in eine Rangfolge gebracht',
    fr: 'noms classés par ordre de préférence',
    sv: 'namnen rangordnas',
  },
  'the single transferable vote, Scottish rules of 2007': {
    de: 'der übertragbaren Einzelstimme, schottische Regeln von 2007',
    fr: 'le vote unique transférable, règles écossaises de 2007',
    sv: 'enkel överförbar röst, skotska regler från 2007',
  },
  "the single transferable vote, Meek's method": {
    de: 'der übertragbaren Einzelstimme, Methode von Meek',
    fr: 'le vote unique transférable, méthode de Meek',
    sv: 'enkel överförbar röst, Meeks metod',
  },
  'the Schulze method, with winning votes': {
    de: 'der Schulze-Methode, mit Gewinnstimmen',
    fr: 'la méthode de Schulze, par voix gagnantes',
    sv: 'Schulzemetoden, med vinnande röster',
  },
  'is below all ranked names': {
    de: 'steht hinter allen Namen mit Rang',
    fr: 'vient après tous les noms classés',
    sv: 'kommer efter alla rangordnade namn',
  },
  'is not compared with other names': {
    de: 'wird nicht mit anderen Namen verglichen',
    fr: 'n’est pas comparé aux autres noms',
    sv: 'jämförs inte med andra namn',
  },
  'gets no part of that vote': {
    de: 'erhält nichts von dieser Stimme',
    fr: 'ne reçoit rien de cette voix',
    sv: 'får ingen del av den rösten',
  },
  'is excluded': { de: 'scheidet aus', fr: 'quitte la course', sv: 'utesluts' },
  'passes on their surplus first': {
    de: 'gibt den Überschuss zuerst weiter',
    fr: 'transfère son excédent en premier',
    sv: 'för över sitt överskott först',
  },
  'is elected': { de: 'ist gewählt', fr: 'obtient le siège', sv: 'är vald' },
  'by an earlier stage': {
    de: 'durch eine frühere Runde',
    fr: 'par une étape antérieure',
    sv: 'av en tidigare omgång',
  },
  'by lot': { de: 'durch das Los', fr: 'par tirage au sort', sv: 'genom lottning' },
  'by the order of the paper, which changes no seat': {
    de: 'durch die Reihenfolge auf dem Stimmzettel, was keinen Platz ändert',
    fr: 'par l’ordre du bulletin, ce qui ne change aucun siège',
    sv: 'av ordningen på valsedeln, vilket inte ändrar någon plats',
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
