import type { Stage } from '../../counting/ranked.ts'
import type { Mode } from '../assembly/data.ts'

/** The texts for the stages or the pairs of a ranked count. */
export type RankedWords = {
  name: string
  firsts: string
  /** What stands before decimals. */
  point: string
  stage: (number: number) => string
  steps: Record<Stage['step'], (name: string) => string>
  /** The end of a stage's line, if somebody is elected at it. */
  elected: (names: string) => string
  exhausted: string
  quota: string
  pairs: string
  papers: string
}

/** The texts that minutes need in addition to the record's (record/words.ts), in one language. */
export type MinutesWords = {
  minutes: string
  /** The separator between a label and its value. */
  colon: string
  /** The notice shown until the meeting has ended. */
  draft: string
  association: string
  participation: string
  annex: string
  chaired: string
  entitled: string
  rules: string
  attendance: string
  name: string
  mayVote: string
  yes: string
  no: string
  there: string
  valid: string
  untilEnd: string
  /** The phrase that names a proxy. */
  byProxy: (name: string) => string
  proxies: string
  whose: string
  heldBy: string
  note: string
  rollChanges: string
  modes: Record<Mode, string>
  agenda: string
  item: (label: string) => string
  amendment: string
  mover: string
  corrections: string
  correct: string
  approve: string
  approved: (name: string, at: string) => string
  proof: string
  signedBy: (key: string) => string
  notSigned: string
  changed: (line: number) => string
  replaces: (digest: string) => string
  howToCheck: string
  invalid: string
  unproven: (polls: string) => string
  rollSizes: (opening: string, end: string) => string
  since: (time: string) => string
  time: string
  asMoved: string
  asAmended: string
  asPut: string
  proposal: string
  declined: string
  blank: string
  against: string
  ranked: RankedWords
  notVoted: string
  notCast: string
  signatures: string
  roles: Record<'chair' | 'secretary' | 'checker' | 'teller', string>
  files: { text: string; attendance: string; questions: string; data: string; signature: string }
}

const english: MinutesWords = {
  minutes: 'Minutes',
  colon: ': ',
  draft: 'Draft: the meeting is not over.',
  association: 'Association',
  participation: 'How to take part',
  annex: 'Annex: votes by name',
  chaired: 'Chair',
  entitled: 'Entitled to vote',
  rules: 'Rules',
  attendance: 'Attendance',
  name: 'Name',
  mayVote: 'Entitled',
  yes: 'yes',
  no: 'no',
  there: 'In the meeting',
  valid: 'Valid',
  untilEnd: 'end',
  byProxy: (name) => `by ${name}`,
  proxies: 'Proxies',
  whose: 'Member',
  heldBy: 'Represented by',
  note: 'Note',
  rollChanges: 'Changes of the roll',
  modes: { named: 'Open vote', hidden: 'Vote disclosed after its end', secret: 'Secret ballot' },
  agenda: 'Agenda',
  item: (label) => `Item ${label}`,
  amendment: 'amendment',
  mover: 'Moved by',
  corrections: 'Corrections and approvals',
  correct: 'Add a correction',
  approve: 'Approve these minutes',
  approved: (name, at) => `${name} approved these minutes on ${at}.`,
  proof: 'Digest',
  signedBy: (key) => `Signed by the server with the key ${key}.`,
  notSigned: 'Not signed: the server has no key.',
  changed: (line) => `The record was changed after it had been sealed: before line ${line}.`,
  replaces: (digest) => `These minutes replace those with the digest ${digest}.`,
  howToCheck: 'plenum verify checks the file "All of it (JSON)".',
  invalid: 'These minutes are not valid: what is stored contradicts the sealed record or the signature.',
  unproven: (polls) =>
    `The digest covers only what the record says in words, not terms, roll, proxies and single votes, of: ${polls}.`,
  rollSizes: (opening, end) => `${opening} at the opening, ${end} at the end`,
  since: (time) => `from ${time}`,
  time: 'Time',
  asMoved: 'As moved',
  asAmended: 'As amended',
  asPut: 'Text at this vote',
  proposal: 'Proposal',
  declined: 'It was not put on the agenda.',
  blank: 'Blank papers',
  against: 'Against',
  ranked: {
    name: 'Name',
    firsts: 'First preferences',
    point: '.',
    stage: (number) => `Stage ${number}`,
    steps: {
      first: () => 'first preferences',
      surplus: (name) => `the surplus of ${name} is transferred`,
      exclusion: (name) => `${name} is excluded`,
      balance: () => 'the elected pass on what they do not need',
    },
    elected: (names) => `; elected: ${names}`,
    exhausted: 'With nobody',
    quota: 'Quota',
    pairs: 'Each cell has the votes that prefer the name of its row to the name of its column.',
    papers: 'The papers (BLT)',
  },
  notVoted: 'Did not vote',
  notCast: 'Papers given out, but not cast',
  signatures: 'Signatures',
  roles: { chair: 'Chair', secretary: 'Secretary', checker: 'Checker of the minutes', teller: 'Teller' },
  files: {
    text: 'Text',
    attendance: 'Attendance (CSV)',
    questions: 'Votes (CSV)',
    data: 'All of it (JSON)',
    signature: 'Signature',
  },
}

const german: MinutesWords = {
  minutes: 'Beschlussprotokoll',
  colon: ': ',
  draft: 'Entwurf: Die Versammlung ist nicht zu Ende.',
  association: 'Verein',
  participation: 'Art der Teilnahme',
  annex: 'Anlage: Namentliche Stimmabgabe',
  chaired: 'Versammlungsleitung',
  entitled: 'Stimmberechtigt',
  rules: 'Regeln',
  attendance: 'Anwesenheit',
  name: 'Name',
  mayVote: 'Stimmberechtigt',
  yes: 'ja',
  no: 'nein',
  there: 'In der Versammlung',
  valid: 'Gültig',
  untilEnd: 'Ende',
  byProxy: (name) => `durch ${name}`,
  proxies: 'Vollmachten',
  whose: 'Mitglied',
  heldBy: 'Vertreten durch',
  note: 'Anmerkung',
  rollChanges: 'Änderungen der Liste der Stimmberechtigten',
  modes: {
    named: 'Offene Abstimmung',
    hidden: 'Abstimmung, nach dem Ende offengelegt',
    secret: 'Geheime Abstimmung',
  },
  agenda: 'Tagesordnung',
  item: (label) => `Punkt ${label}`,
  amendment: 'Änderungsantrag',
  mover: 'Antrag von',
  corrections: 'Berichtigungen und Genehmigungen',
  correct: 'Berichtigung hinzufügen',
  approve: 'Protokoll genehmigen',
  approved: (name, at) => `${name} hat dieses Protokoll genehmigt am ${at}.`,
  proof: 'Prüfsumme',
  signedBy: (key) => `Vom Server signiert mit dem Schlüssel ${key}.`,
  notSigned: 'Nicht signiert: Der Server hat keinen Schlüssel.',
  changed: (line) =>
    `Das Protokoll der Versammlung wurde geändert, nachdem es versiegelt war: vor Zeile ${line}.`,
  replaces: (digest) => `Dieses Protokoll ersetzt das mit der Prüfsumme ${digest}.`,
  howToCheck: '„plenum verify“ prüft die Datei „Alles (JSON)“.',
  invalid:
    'Dieses Protokoll ist ungültig: Die gespeicherten Angaben widersprechen dem versiegelten Verlauf oder der Signatur.',
  unproven: (polls) =>
    `Die Prüfsumme deckt nur den Wortlaut des Verlaufs ab, nicht Bedingungen, Stimmberechtigte, Vollmachten und einzelne Stimmen, bei: ${polls}.`,
  rollSizes: (opening, end) => `${opening} bei der Eröffnung, ${end} am Ende`,
  since: (time) => `ab ${time}`,
  time: 'Zeit',
  asMoved: 'Wie beantragt',
  asAmended: 'In geänderter Fassung',
  asPut: 'Text bei dieser Abstimmung',
  proposal: 'Vorschlag',
  declined: 'Er wurde nicht auf die Tagesordnung gesetzt.',
  blank: 'Leere Stimmzettel',
  against: 'Gegenstimmen',
  ranked: {
    name: 'Name',
    firsts: 'Erstpräferenzen',
    point: ',',
    stage: (number) => `Runde ${number}`,
    steps: {
      first: () => 'Erstpräferenzen',
      surplus: (name) => `der Überschuss von ${name} wird übertragen`,
      exclusion: (name) => `${name} scheidet aus`,
      balance: () => 'die Gewählten geben weiter, was sie nicht brauchen',
    },
    elected: (names) => `; gewählt: ${names}`,
    exhausted: 'Bei niemandem',
    quota: 'Quote',
    pairs: 'Jedes Feld nennt die Stimmen, die den Namen der Zeile dem Namen der Spalte vorziehen.',
    papers: 'Die Stimmzettel (BLT)',
  },
  notVoted: 'Nicht abgestimmt',
  notCast: 'Ausgegebene, aber nicht abgegebene Stimmzettel',
  signatures: 'Unterschriften',
  roles: {
    chair: 'Versammlungsleitung',
    secretary: 'Protokollführung',
    checker: 'Protokollprüfung',
    teller: 'Zählkommission',
  },
  files: {
    text: 'Text',
    attendance: 'Anwesenheit (CSV)',
    questions: 'Abstimmungen (CSV)',
    data: 'Alles (JSON)',
    signature: 'Signatur',
  },
}

const french: MinutesWords = {
  minutes: 'Procès-verbal des décisions',
  colon: ' : ',
  draft: 'Projet : la réunion n’est pas terminée.',
  association: 'Association',
  participation: 'Modalités de participation',
  annex: 'Annexe : votes nominatifs',
  chaired: 'Présidence',
  entitled: 'Membres ayant droit de vote',
  rules: 'Règles',
  attendance: 'Feuille de présence',
  name: 'Nom',
  mayVote: 'Droit de vote',
  yes: 'oui',
  no: 'non',
  there: 'Présence',
  valid: 'Validité',
  untilEnd: 'fin',
  byProxy: (name) => `par ${name}`,
  proxies: 'Procurations',
  whose: 'Membre',
  heldBy: 'Mandataire',
  note: 'Remarque',
  rollChanges: 'Changements de la liste des votants',
  modes: {
    named: 'Vote public',
    hidden: 'Vote dévoilé après la clôture',
    secret: 'Vote à bulletin secret',
  },
  agenda: 'Ordre du jour',
  item: (label) => `Point ${label}`,
  amendment: 'amendement',
  mover: 'Proposé par',
  corrections: 'Rectifications et approbations',
  correct: 'Ajouter une rectification',
  approve: 'Approuver ce procès-verbal',
  approved: (name, at) => `${name} a approuvé ce procès-verbal le ${at}.`,
  proof: 'Empreinte',
  signedBy: (key) => `Signé par le serveur avec la clé ${key}.`,
  notSigned: 'Non signé : le serveur n’a pas de clé.',
  changed: (line) =>
    `Le procès-verbal de la réunion a été modifié après avoir été scellé : avant la ligne ${line}.`,
  replaces: (digest) => `Ce procès-verbal remplace celui dont l’empreinte est ${digest}.`,
  howToCheck: '« plenum verify » vérifie le fichier « Tout (JSON) ».',
  invalid:
    'Ce procès-verbal n’est pas valable : les données enregistrées contredisent le déroulement scellé ou la signature.',
  unproven: (polls) =>
    `L’empreinte ne couvre que le texte du déroulement, et non les conditions, les votants, les procurations et chaque voix, pour : ${polls}.`,
  rollSizes: (opening, end) => `${opening} à l’ouverture, ${end} à la fin`,
  since: (time) => `à partir de ${time}`,
  time: 'Heure',
  asMoved: 'Texte proposé',
  asAmended: 'Texte amendé',
  asPut: 'Texte soumis à ce vote',
  proposal: 'Proposition',
  declined: 'Elle n’a pas été inscrite à l’ordre du jour.',
  blank: 'Bulletins blancs',
  against: 'Contre',
  ranked: {
    name: 'Nom',
    firsts: 'Premières préférences',
    point: ',',
    stage: (number) => `Étape ${number}`,
    steps: {
      first: () => 'premières préférences',
      surplus: (name) => `l’excédent de ${name} est transféré`,
      exclusion: (name) => `${name} quitte la course`,
      balance: () => 'les personnes élues transfèrent ce dont elles n’ont pas besoin',
    },
    elected: (names) => ` ; élection de ${names}`,
    exhausted: 'Non attribuées',
    quota: 'Quota',
    pairs: 'Chaque case indique les voix qui préfèrent le nom de sa ligne à celui de sa colonne.',
    papers: 'Les bulletins (BLT)',
  },
  notVoted: 'N’ont pas voté',
  notCast: 'Bulletins remis, mais non déposés',
  signatures: 'Signatures',
  roles: {
    chair: 'Président·e de séance',
    secretary: 'Secrétaire de séance',
    checker: 'Vérificateur·rice',
    teller: 'Scrutateur·rice',
  },
  files: {
    text: 'Texte',
    attendance: 'Feuille de présence (CSV)',
    questions: 'Votes (CSV)',
    data: 'Tout (JSON)',
    signature: 'Signature',
  },
}

const swedish: MinutesWords = {
  minutes: 'Beslutsprotokoll',
  colon: ': ',
  draft: 'Utkast: mötet är inte slut.',
  association: 'Förening',
  participation: 'Sätt att delta',
  annex: 'Bilaga: röster med namn',
  chaired: 'Ordförande',
  entitled: 'Röstberättigade',
  rules: 'Regler',
  attendance: 'Närvarolista',
  name: 'Namn',
  mayVote: 'Röstberättigad',
  yes: 'ja',
  no: 'nej',
  there: 'På mötet',
  valid: 'Giltig',
  untilEnd: 'slut',
  byProxy: (name) => `genom ${name}`,
  proxies: 'Fullmakter',
  whose: 'Medlem',
  heldBy: 'Ombud',
  note: 'Anmärkning',
  rollChanges: 'Ändringar av röstlängden',
  modes: { named: 'Öppen omröstning', hidden: 'Omröstning, redovisad efteråt', secret: 'Sluten omröstning' },
  agenda: 'Dagordning',
  item: (label) => `Punkt ${label}`,
  amendment: 'ändringsförslag',
  mover: 'Förslag från',
  corrections: 'Rättelser och justeringar',
  correct: 'Lägg till en rättelse',
  approve: 'Justera protokollet',
  approved: (name, at) => `${name} justerade protokollet den ${at}.`,
  proof: 'Kontrollsumma',
  signedBy: (key) => `Signerat av servern med nyckeln ${key}.`,
  notSigned: 'Inte signerat: servern har ingen nyckel.',
  changed: (line) => `Mötesprotokollet har ändrats efter att det förseglades: före rad ${line}.`,
  replaces: (digest) => `Protokollet ersätter det med kontrollsumman ${digest}.`,
  howToCheck: '”plenum verify” kontrollerar filen ”Allt (JSON)”.',
  invalid:
    'Protokollet är ogiltigt: de sparade uppgifterna strider mot det förseglade mötesprotokollet eller signaturen.',
  unproven: (polls) =>
    `Kontrollsumman täcker bara mötesprotokollets text, inte villkor, röstlängd, fullmakter och enskilda röster, för: ${polls}.`,
  rollSizes: (opening, end) => `${opening} vid öppnandet, ${end} vid slutet`,
  since: (time) => `från ${time}`,
  time: 'Tid',
  asMoved: 'Ursprungligt förslag',
  asAmended: 'Efter ändring',
  asPut: 'Text vid denna omröstning',
  proposal: 'Förslag',
  declined: 'Det togs inte upp på dagordningen.',
  blank: 'Blanka röstsedlar',
  against: 'Emot',
  ranked: {
    name: 'Namn',
    firsts: 'Förstahandsröster',
    point: ',',
    stage: (number) => `Omgång ${number}`,
    steps: {
      first: () => 'förstahandsröster',
      surplus: (name) => `överskottet för ${name} förs över`,
      exclusion: (name) => `${name} utesluts`,
      balance: () => 'de valda för över det de inte behöver',
    },
    elected: (names) => `; valda: ${names}`,
    exhausted: 'Hos ingen',
    quota: 'Kvot',
    pairs: 'Varje ruta visar rösterna som föredrar radens namn framför kolumnens.',
    papers: 'Valsedlarna (BLT)',
  },
  notVoted: 'Röstade inte',
  notCast: 'Utlämnade men inte avgivna röstsedlar',
  signatures: 'Underskrifter',
  roles: { chair: 'Ordförande', secretary: 'Sekreterare', checker: 'Justerare', teller: 'Rösträknare' },
  files: {
    text: 'Text',
    attendance: 'Närvarolista (CSV)',
    questions: 'Omröstningar (CSV)',
    data: 'Allt (JSON)',
    signature: 'Signatur',
  },
}

const words: Readonly<Record<string, MinutesWords>> = { en: english, de: german, fr: french, sv: swedish }

export const minutesWords = (language: string): MinutesWords => words[language] ?? english
