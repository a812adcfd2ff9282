// Guesses from an item's words what kind it is, and whether it needs a special majority. Whatever touches the statutes or
// the association's existence is either recognised or marked as unsure, so that no simple majority is taken unseen.

export type Kind = 'other' | 'report' | 'motion' | 'election'

/** The names that the presets give to special majorities. */
type Matter = 'dissolution' | 'purpose' | 'statutes'

/** `isUnsure`: somebody should read the item, and say which majority it needs. */
export type Guess = Readonly<{ kind: Kind; matter: Matter | null; isUnsure: boolean }>

/** `~` stands for any letters, so that a stem finds its endings and compounds. Making all these patterns would slow every start. */
export function words(list: string): () => RegExp {
  let pattern: RegExp | undefined
  return () =>
    (pattern ??= new RegExp(`(?<!\\p{L})(?:${list.replaceAll('~', '\\p{L}{0,30}')})(?!\\p{L})`, 'iu'))
}

const motion = words(
  'motion|resolution|approval|approve|adopt(?:ion)?|discharge|antrag|entlastung|genehmigung|beschluss(?:fassung)?|' +
    'résolution|approbation|quitus|ansvarsfrihet|fastställande|godkännande|beslut|moción|aprobación|propuesta',
)
const report = words(
  'reports?|(?:results?|outcome) of|~ergebnis(?:se)? der|résultats? d[eu]s?|resultados? del?|resultat(?:et)? av|~berichte?|rapports?|~berättelsen?|informes?|memoria|~verslag',
)
/** "Election committee" and "election rules" are about elections, and are none. */
const election = words(
  '(?:re-?|ré)?[eé]lect(?:ions?|ing)?(?! (?:committee|rules|results?|procedure))|(?!~auswahl)~wahl(?:en)?|(?:re)?elecci(?:ón|ones)|' +
    'valg? a[vf]|(?:om|ny|fyllnads|styrelse)val|~verkiezing~|elezion[ei]|nombramientos?',
)
const subjects = [
  ['report', report],
  ['election', election],
  ['motion', words('~änderung')],
] as const
/** These make an election only together with an office: a lease is renewed too. */
const filling = words(
  '(?:re-?)?appoint~|renouvel~|renovaci~|d[eé]signa~|nomina~|bestellung|besetzung|utse|benoem~',
)
const office = words(
  'board|committee|officers?|directors?|trustees?|chair~|treasurer|secretar~|auditors?|examiner|conseil|bureau|comité|administrat(?:eur|ri)~|' +
    'sortants?|commissaires?|trésori~|pr[eé]sident~|cargos?|junta|vocal~|~vorstand~|~prüfer~|~beirat~|styrelse~|revisor~|bestuur~',
)

/** Whether a title names an office, or says only "Elections". "Our stall at the town election" does neither. */
export const namesOffices = (title: string): boolean =>
  office().test(title) || (!/\p{L}{4}/u.test(title.replace(election(), '')) && election().test(title))

/** Offices that watch over the board, or last for one meeting. */
const outsideBoard = words(
  'audit~|examiners?|tellers?|scrutineers?|delegates?|nominat(?:ing|ions?) committee|election committee|meeting|minute.?takers?|' +
    '~prüf~|delegiert~|wahl(?:leit|ausschuss|helfer)~|(?:versammlungs|sitzungs|tagungs)leit~|protokoll~|aufsichtsrat~|' +
    'commissaires?|vérificat~|scrutat~|délégué~|séance|censor~|interventor~|delegad~|mesa|' +
    '~revisor~|valbered~|~juster~|rösträknare|ombud|~möte~|~stämm~',
)

/** Guesses whether the winners of an election with this title belong on the board. */
export const isBoardOffice = (title: string): boolean => !outsideBoard().test(title)

const change = words(
  'amend~|alter(?:ed|ing|ations?)?|chang~|revis(?:e|ed|ing|ion~)|updat~|replac~|new|~änder~|~fassung(?<!schlussfassung)|~anpassung~|~ergänzung~|neuen?|' +
    'modif~|révis~|refonte|nouve~|à jour|~ändr~|nya|revidering~|reform~|nuev~|cambio~|~wijzig~|~ændr~|~endring~|zmian~|altera[çc]~|~revision',
)
const statutes = words(
  "by-?laws?|constitution(?:al)?(?! d[eu’'])|articles(?! \\d)|statutes?|e?statut(?:s|os?|en~|es)?|~satzung(?:en|s(?!gemä)~)?|~statuten~|" +
    'statutu|stadg(?:ar~|e(?!enlig)~)|vedt[æe]g?k?t~|statutaires?(?<=(?:modifications?|réformes?|révision) statutaires?)',
)
/** An item that only cites the statutes. */
const citing = words(
  'under|pursuant|according|accordance|per|gemäß|gem|laut|lt|nach|enligt|selon|conformément|vertu|según|conforme|volgens',
)
const clause =
  /§|(?<!\p{L})(?:art(?:i[ckg]\p{L}*|ículos?|\.)|rules?|clauses?|paragra\p{L}+) ?(?:\d|chang|amend)/iu
const special = words('special resolution|extraordinary resolution|merger|fusi[oó]n~|verschmelzung')
const purpose = words('~zweck(?:änderung|e?s)?|objects|objet social|ändamål~')
const dissolving = words(
  'dis+ol[uv]~|dissoudre|~auflös~|aufzulösen|~upplös~|wind(?:ing)?[ -]up|wound up|~ontbind~|scioglimento|op+løs~',
)
const association = words(
  'associa(?:tion|zione)|club~|society|company|charity|~verein~|~verband~|genossenschaft|~förening~|asociación|~forening~',
)

function kindIn(title: string): Kind {
  if (motion().test(title)) return 'motion'
  // The first of these words names the item, and later ones say what it is about.
  const [first] = subjects
    .map(([kind, sign]) => ({ kind, at: title.search(sign()) }))
    .filter(({ at }) => at !== -1)
    .sort((one, other) => one.at - other.at)
  return first?.kind ?? (filling().test(title) && office().test(title) ? 'election' : 'other')
}

/** What a title or a sentence touches, and whether its words leave no doubt. */
function matterIn(said: string): Pick<Guess, 'matter' | 'isUnsure'> {
  const isChange = change().test(said)
  if (dissolving().test(said)) {
    const isOwn = association().test(said) || !said.trim().includes(' ')
    return { matter: isOwn ? 'dissolution' : null, isUnsure: !isOwn }
  }
  const mention = said.search(statutes())
  const isCited = mention !== -1 && citing().test(said.slice(Math.max(0, mention - 40), mention))
  if (isChange && purpose().test(said)) return { matter: 'purpose', isUnsure: mention !== -1 }
  if (isCited) return { matter: null, isUnsure: isChange }
  if (mention !== -1) return { matter: 'statutes', isUnsure: !isChange }
  if (special().test(said) || (isChange && clause.test(said))) return { matter: 'statutes', isUnsure: true }
  return { matter: null, isUnsure: clause.test(said) && !citing().test(said) }
}

export function guess({ title, text = '' }: { title: string; text?: string }): Guess {
  const [kind, { matter, isUnsure }] = [kindIn(title), matterIn(title)]
  // A report on new statutes, or the election of those who draft them, decides nothing about them.
  const isAside = kind === 'report' || (kind === 'election' && isUnsure)
  if (matter !== null)
    return isAside ? { kind, matter: null, isUnsure: true } : { kind: 'motion', matter, isUnsure }
  const isBelow = text.split(/\n|(?<=\p{Ll}{4}\.) /u).some((sentence) => matterIn(sentence).matter !== null)
  return { kind, matter, isUnsure: isUnsure || isBelow }
}

const discharge = words(
  'discharge|~entlastung|quitus|décharge|ansvarsfrihet|descargo|aprobación de (?:la )?gestión',
)
const boards = words('board|directors?|~vorstand~|präsidium~|conseil|bureau|administrat~|styrelse~|junta')
const others = words(
  'auditors?|examiners?|~prüfer~|~revisor~|~beirat~|verwalt~|commissaires?|vérificat~|syndic|auditor~',
)

/** Whether an item is the board's discharge, and not only that of auditors or a manager. */
export const isBoardsDischarge = (title: string): boolean =>
  discharge().test(title) && (boards().test(title) || !others().test(title))

const lastBusiness = words(
  'other (?:competent )?business|a\\.?o\\.?c?\\.?b|verschiedenes|questions diverses|ruegos y preguntas|övriga (?:frågor|ärenden)|' +
    '^(?:sonstiges|allfälliges|varia|divers|varios|övrigt|adjournment|clos(?:e|ing)(?: of (?:the )?meeting)?|schlusswort|clôture|clausura|mötets avslutande)$',
)

/** Whether an item is "Any other business" or the close, after which nothing is decided. */
export const isLastBusiness = (title: string): boolean => lastBusiness().test(title)

const dayOfMonth = '\\d\\d?(?:st|nd|rd|th|er)?(?!\\d)'
const lastMinutes = words(
  `^(?:(?:to )?approv~ (?:of )?)?(?:the )?minutes (?:of|from) (?:the )?(?:meeting (?:held on|held|of|on) )?${dayOfMonth}|` +
    `(?:protokolls? (?:der sitzung )?vom|procès-verbal (?:de la réunion )?du|acta del|protokoll från(?: den)?) ${dayOfMonth}|` +
    '^(?:(?:to )?approv~ (?:of )?)?(?:the )?minutes(?:$| (?:of|from) (?:the )?(?:last|previous))|protokolls? der letzten|' +
    '(?:procès-verbal|compte rendu) de la (?:dernière|précédente)|acta (?:de la (?:reunión|sesión) )?anterior|föregående (?:mötes ?)?protokoll',
)
const mattersArising = words(
  '^(?:matters arising|offene aufgaben|suivi des actions|tareas pendientes|åtgärdslista)',
)

export const isLastMinutes = (title: string): boolean => lastMinutes().test(title) && !isMattersArising(title)

export const isMattersArising = (title: string): boolean => mattersArising().test(title)

const apologies = words('apologies|entschuldig(?:ungen|te)|excusée?s|excusas|förhinder')

export const isApologies = (title: string): boolean => apologies().test(title)

/** Further words may be the names of those who sent them. */
export const endsWithApologies = (title: string): boolean =>
  isApologies(
    title
      .replace(/ (?:for absence|de asistencia)/i, '')
      .split(' ')
      .at(-1) ?? '',
  )

/** The words for two to nine. */
const numbers = [
  'two|zwei|zweier|deux|två|dos',
  'three|drei|dreier|trois|tre|tres',
  'four|vier|quatre|fyra|cuatro',
  'five|fünf|cinq|fem|cinco',
  'six|sechs|sex|seis',
  'seven|sieben|sept|sju|siete',
  'eight|acht|huit|åtta|ocho',
  'nine|neun|neuf|nio|nueve',
].map(words)
const members = words(
  'members|delegates|deputies|~mitglieder~|beisitz~|delegierte~|~vertreter~|~revisoren|membres|délégué~|suppléant~|vérificat~|' +
    '~ledamöter|~suppleanter|ombud|miembros|delegad~|suplentes|censores|interventores|auditores',
)
/** What a number counts if it is not the people: a term of office, or a clause. */
const notPeople = words('years?|months?|jahre?n?|monate?n?|ans?|années?|mois|år|månader|años?|meses')
const numbered = /^(?:§|art\.?|top|item|point|punk?to?|no\.?|nr\.?|n°)$/iu

/** How many an election's title asks for, as in "Two auditors". "2. Vorsitzende" and "for two years" are one. */
export function seatsIn(title: string): number {
  const said = title.replace(/[():]/gu, ' ').trim().split(/\s+/u)
  const seats = said.map((word, at) => {
    const number = /^\d\d?$/.test(word)
      ? Number(word)
      : numbers.findIndex((one) => one().exec(word)?.[0] === word) + 2
    const counted = said.slice(at + 1, at + 3).join(' ')
    const arePeople =
      (office().test(counted) || members().test(counted)) && !notPeople().test(said[at + 1] ?? '')
    // A bare number before "Wahl des Vorstands" is the item's own.
    const isLabel = numbered.test(said[at - 1] ?? '') || election().test(said[at + 1] ?? '')
    return arePeople && !isLabel ? number : 1
  })
  return seats.find((number) => number > 1) ?? 1
}

export const kindOf = (title: string): Kind => guess({ title }).kind

/** The name of the majority for a matter; null for the ordinary one. What ends the statutes needs no less than what changes them. */
export const majorityOn = (matter: Guess['matter'], majorities: object): string | null =>
  matter && ([matter, 'statutes'].find((name) => Object.hasOwn(majorities, name)) ?? null)
