// Divides a pasted motion into its wording and its background. Only the labels listed here do that, and no guess.

const labels = {
  en: {
    motion: '(?:proposed )?(?:motion|resolution)(?: to be moved)?|proposal',
    reason: 'reasons?|background|rationale|explanation',
  },
  de: { motion: 'antrag|beschluss(?:vorschlag|antrag)', reason: 'begründung|hintergrund|erläuterung' },
  fr: { motion: '(?:projet de )?résolution|proposition', reason: '(?:exposé des )?motifs?|contexte' },
  es: { motion: 'moción|propuesta(?: de acuerdo)?', reason: '(?:exposición de )?motivos?|justificación' },
  sv: { motion: 'förslag(?: till beslut)?|yrkande', reason: 'motivering|bakgrund' },
}

type Label = 'motion' | 'reason'

/** A label begins a line or a sentence, or follows a dash. It can have a bullet or a number: "- Motion 2:". Alone on its line it needs no colon. */
function patternOf(label: Label): RegExp {
  const words = Object.values(labels).map((language) => language[label])
  return new RegExp(
    `(?:^(?:[-•*] |\\(?\\w[.)] )?|(?<=[.:] )| [–—-] )((?:${words.join('|')})( \\d\\d?)?)(?: ?:|$(?<=^\\1))\\s*`,
    'im',
  )
}

const patterns = { motion: patternOf('motion'), reason: patternOf('reason') }

export const hasLabel = (text: string, label: Label): boolean => patterns[label].test(text)

export const beginsWithLabel = (text: string): boolean =>
  Object.values(patterns).some((pattern) => text.search(pattern) === 0)

export const formula = /^["“„«]? ?(?:(?:that|dass|que|att)[\s,:]|to (?!be |follow))/i
const pointer = /^(?:see|siehe|voir|véase|ver|se bil\w+)\s/i

/** "Motion:" is also followed by a mover's name, a topic, or "see the paper". None of these is a wording. */
function isSentence(words: string): boolean {
  const [first = ''] = words.split(/\n(?!\p{Ll})/u)
  if (formula.test(words)) return true
  const isStatement = /^\P{Ll}.*\s\p{Ll}/su.test(first) && !pointer.test(first)
  return isStatement && (/[.!:]["”“»]?$/.test(first) || first.split(/\s/).length >= 8)
}

/** `name` is a label with a number, by which members know the motion. */
type Labelled = Readonly<{ above: string; name: string; wording: string }>

/** Finds the first "Motion:" that a sentence follows. */
export function findMotion(text: string): Labelled | null {
  for (const { 0: label, 1: name = '', 2: number, index } of text.matchAll(
    new RegExp(patterns.motion, 'gim'),
  )) {
    const wording = text.slice(index + label.length)
    if (isSentence(wording)) return { above: text.slice(0, index), name: number ? name : '', wording }
  }
  return null
}

/** The words before the first "Reason:", and those after it. */
export function splitAtReason(text: string): [before: string, reason: string] {
  const found = patterns.reason.exec(text)
  if (!found) return [text.trim(), '']
  return [text.slice(0, found.index).trim(), text.slice(found.index + found[0].length).trim()]
}

const moverLabels =
  /(?:moved|proposed|seconded)(?: by\b|:)|(?:mover|proposer|seconder|antragsteller(?:in)?|motionär):|proposée? par|propuest[ao] por/gi

/** "Moved:" can also begin a wording, so without "by" the line may have only such labels and capitalised names. */
export function namesMover(line: string): boolean {
  if (/^\(?(?:moved|proposed|seconded) by [^:]{1,100}$/i.test(line))
    return !/\b(?:that|to)\b|\w{4}\. (?!seconded)/i.test(line)
  const [before, ...names] = line.split(moverLabels)
  const isName = (words: string): boolean => /^:?(?: the)?(?: \p{Lu}[\p{L}.’'-]*){1,3}[,;)]* *$/u.test(words)
  return (before === '' || before === '(') && names.length > 0 && names.every(isName)
}

/** A wording, and its last lines if they only say who moves and seconds it. */
export function splitAtMovers(text: string): [wording: string, movers: string] {
  const lines = text.split('\n')
  const end = lines.findLastIndex((line, at) => at === 0 || !namesMover(line)) + 1
  return [lines.slice(0, end).join('\n').trim(), lines.slice(end).join('\n')]
}
