import { isDeepStrictEqual } from 'node:util'
import type { Majority, Rules } from '../assembly/data.ts'
import { bases } from '../assembly/lines.ts'
import { presets } from '../assembly/presets.ts'
import type { Threshold } from '../assembly/rules.ts'
import { allPhrases } from '../record/lines/all.ts'

type RuleWords = {
  quorum: string
  none: string
  ofEntitled: (share: string) => string
  persons: (count: number) => string
  and: string
  at: Record<'opening' | 'vote', string>
  inPerson: string
  secondCall: string
  proxies: string
  forbidden: string
  perHolder: (count: number | null) => string
  beforeOpening: string
  latecomers: Record<'true' | 'false', string>
  majority: (name: string) => string
  share: (share: string, base: string) => string
  minimum: string
  ties: Record<Majority['tie'], string>
}

const english: RuleWords = {
  quorum: 'Quorum',
  none: 'none',
  ofEntitled: (share) => `${share} of all entitled members`,
  persons: (count) => `at least ${count} members`,
  and: ' and ',
  at: { opening: 'at the opening', vote: 'at each vote' },
  inPerson: 'present in person',
  secondCall: 'second call',
  proxies: 'Proxies',
  forbidden: 'not allowed',
  perHolder: (count) => (count === null ? 'any number for one holder' : `at most ${count} for one holder`),
  beforeOpening: 'given before the opening',
  latecomers: { true: 'Latecomers may vote.', false: 'Latecomers may not vote.' },
  majority: (name) => `Majority "${name}"`,
  share: (share, base) => `${share} of ${base}`,
  minimum: 'and the yes of',
  ties: { chair: 'the chair decides a tie', lot: 'the lot decides a tie', fails: 'a tie fails' },
}

const ruleWords: Readonly<Record<string, RuleWords>> = {
  de: {
    quorum: 'Beschlussfähigkeit',
    none: 'ohne Mindestzahl',
    ofEntitled: (share) => `${share} aller Stimmberechtigten`,
    persons: (count) => `mindestens ${count} Mitglieder`,
    and: ' und ',
    at: { opening: 'bei der Eröffnung', vote: 'bei jeder Abstimmung' },
    inPerson: 'persönlich anwesend',
    secondCall: 'zweite Einberufung',
    proxies: 'Vollmachten',
    forbidden: 'nicht zulässig',
    perHolder: (count) => (count === null ? 'beliebig viele je Person' : `höchstens ${count} je Person`),
    beforeOpening: 'vor der Eröffnung erteilt',
    latecomers: {
      true: 'Wer später kommt, darf abstimmen.',
      false: 'Wer später kommt, darf nicht abstimmen.',
    },
    majority: (name) => `Mehrheit „${name}“`,
    share: (share, base) => `${share} (gezählt: ${base})`,
    minimum: 'und das Ja von',
    ties: {
      chair: 'bei Gleichstand entscheidet die Leitung',
      lot: 'bei Gleichstand entscheidet das Los',
      fails: 'Gleichstand ist Ablehnung',
    },
  },
  fr: {
    quorum: 'Quorum',
    none: 'aucun',
    ofEntitled: (share) => `${share} des membres ayant droit de vote`,
    persons: (count) => `au moins ${count} membres`,
    and: ' et ',
    at: { opening: 'à l’ouverture', vote: 'à chaque vote' },
    inPerson: 'présents en personne',
    secondCall: 'seconde convocation',
    proxies: 'Procurations',
    forbidden: 'non admises',
    perHolder: (count) => (count === null ? 'sans limite par mandataire' : `${count} au plus par mandataire`),
    beforeOpening: 'données avant l’ouverture',
    latecomers: {
      true: 'Les retardataires peuvent voter.',
      false: 'Les retardataires ne peuvent pas voter.',
    },
    majority: (name) => `Majorité « ${name} »`,
    share: (share, base) => `${share} (base : ${base})`,
    minimum: 'et le oui de',
    ties: {
      chair: 'la présidence départage',
      lot: 'le sort départage',
      fails: 'l’égalité vaut rejet',
    },
  },
  sv: {
    quorum: 'Beslutförhet',
    none: 'inget krav',
    ofEntitled: (share) => `${share} av alla röstberättigade`,
    persons: (count) => `minst ${count} medlemmar`,
    and: ' och ',
    at: { opening: 'vid öppnandet', vote: 'vid varje omröstning' },
    inPerson: 'personligen närvarande',
    secondCall: 'andra kallelsen',
    proxies: 'Fullmakter',
    forbidden: 'inte tillåtna',
    perHolder: (count) => (count === null ? 'obegränsat antal per ombud' : `högst ${count} per ombud`),
    beforeOpening: 'lämnade före öppnandet',
    latecomers: { true: 'Den som kommer sent får rösta.', false: 'Den som kommer sent får inte rösta.' },
    majority: (name) => `Majoritet ”${name}”`,
    share: (share, base) => `${share} (räknas: ${base})`,
    minimum: 'och ja från',
    ties: {
      chair: 'ordföranden avgör vid lika röstetal',
      lot: 'lotten avgör vid lika röstetal',
      fails: 'lika röstetal innebär avslag',
    },
  },
}

/** The origin of the rules; '' if it is a preset's, and the rules are not. It would describe rules that did not apply. */
export function sourceOf(rules: Rules): string {
  const preset = Object.values(presets).find(({ source }) => source === rules.source)
  const fields = ['quorum', 'mandates', 'majorities'] as const
  return !preset || fields.every((field) => isDeepStrictEqual(preset[field], rules[field]))
    ? rules.source
    : ''
}

/** States the rules that applied, from their values. Of the majorities, only those that a question was put under. */
export function rulesInForce(
  rules: Rules,
  used: readonly (Majority | null)[],
  language: string,
  colon: string,
): string[] {
  const words = ruleWords[language] ?? english
  const phrase = (text: string): string =>
    (allPhrases[text] as Readonly<Record<string, string>> | undefined)?.[language] ?? text
  const share = ({ need, atLeast }: Threshold): string =>
    `${phrase(atLeast ? 'at least' : 'more than')} ${need.join('/')}`
  const line = (title: string, ...parts: (string | false | undefined)[]): string =>
    `${title}${colon}${parts.filter(Boolean).join(', ')}`
  const { quorum, mandates, call } = rules
  const numbers = [
    quorum?.need && words.ofEntitled(share({ need: quorum.need, atLeast: quorum.atLeast ?? true })),
    quorum?.persons && words.persons(quorum.persons),
  ].filter(Boolean)
  const ownQuorum = (majority: Majority): string | undefined => {
    const own = call === 1 ? majority.quorum : majority.quorumAtSecondCall
    const needed =
      own &&
      ('persons' in own ? words.persons(own.persons) : words.ofEntitled(share({ need: own, atLeast: true })))
    return needed && line(words.quorum, needed)
  }
  const majorities = Object.entries(rules.majorities).filter(
    ([name, majority]) => name === 'ordinary' || used.some((one) => isDeepStrictEqual(one, majority)),
  )
  return [
    quorum && call === 1
      ? line(
          words.quorum,
          numbers.join(words.and),
          !quorum.represented && words.inPerson,
          words.at[quorum.at],
        )
      : line(words.quorum, words.none, call === 2 && words.secondCall),
    mandates.allowed
      ? line(
          words.proxies,
          words.perHolder(mandates.perHolder),
          mandates.until === 'opening' && words.beforeOpening,
        )
      : line(words.proxies, words.forbidden),
    ...majorities.map(([name, majority]) =>
      line(
        words.majority(name),
        words.share(share(majority), phrase(bases[majority.base])),
        majority.minimum && `${words.minimum} ${words.ofEntitled(share(majority.minimum))}`,
        words.ties[majority.tie],
        ownQuorum(majority),
      ),
    ),
    words.latecomers[`${rules.latecomersVote}`],
  ]
}
