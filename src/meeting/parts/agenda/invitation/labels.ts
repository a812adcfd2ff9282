// Divides a pasted motion into its wording and its background. Only the labels listed here do that, and no guess.

const labels = {
  en: {
    motion: '(?:proposed |special |ordinary )?(?:motion|resolution)(?: to be moved)?|proposal',
    reason: 'reasons?|background|rationale|explanation',
  },
  de: { motion: 'antrag|beschluss(?:vorschlag|antrag)', reason: 'begründung|hintergrund|erläuterung' },
  fr: { motion: '(?:projet de )?résolution|proposition', reason: '(?:exposé des )?motifs?|contexte' },
  es: { motion: 'moción|propuesta(?: de acuerdo)?', reason: '(?:exposición de )?motivos?|justificación' },
  sv: { motion: 'förslag(?: till beslut)?|yrkande', reason: 'motivering|bakgrund' },
}

const numbering = ' (?:n[°ºor]\\.? ?)?\\d\\d?'

type Label = 'motion' | 'reason'

/** A label begins a line or a sentence, or follows a dash. It can have a bullet or a number: "- Motion 2:". Alone on its line it needs no colon. */
function patternOf(label: Label): RegExp {
  const words = Object.values(labels).map((language) => language[label])
  return new RegExp(
    `(?:^(?:[-•*] |\\(?\\w[.)] )?|(?<=[.:] )| [–—-] )((?:${words.join('|')})(${numbering})?)(?: ?:|$(?<=^\\1))\\s*`,
    'im',
  )
}

const patterns = { motion: patternOf('motion'), reason: patternOf('reason') }

export const hasLabel = (text: string, label: Label): boolean => patterns[label].test(text)

export const beginsWithLabel = (text: string): boolean =>
  Object.values(patterns).some((pattern) => text.search(pattern) === 0)

const motionLabels = Object.values(labels)
  .map(({ motion }) => motion)
  .join('|')
const numberedMotion = new RegExp(
  `^(?:[-•*] )?(?:(?:${motionLabels})${numbering}(?!\\d)|(?:\\S+(?:ère|ème)|\\d\\d?r?e|seconde) résolution)`,
  'i',
)

/** Whether a line begins like "Motion 2", whatever follows. */
export const isNumberedMotion = (line: string): boolean => numberedMotion.test(line)

export const formula = /^["“„«]? ?(?:(?:that|dass|que|att)[\s,:]|to (?!be |follow))/i
const pointer = /^(?:see|siehe|voir|véase|ver|se bil\w+)\s/i

/** "Motion:" is also followed by a mover's name, a topic, or "see the paper". None of these is a wording. */
function isSentence(words: string): boolean {
  const [first = ''] = words.split(/\n(?![\p{Ll}\d](?![.)]))/u)
  if (formula.test(words)) return true
  const isStatement = /^\P{Ll}.*\s\p{Ll}/su.test(first) && !pointer.test(first)
  return isStatement && (/[.!:]["”“»]?$/.test(first) || first.split(/\s/).length >= 8)
}

/** `name` is a label by which members know the motion, such as one with a number. The wording begins at `column`. */
type Labelled = Readonly<{ above: string; name: string; wording: string; column: number }>

/** Finds the first "Motion:" that a sentence follows. */
export function findMotion(text: string): Labelled | null {
  for (const { 0: label, 1: name = '', 2: number, index } of text.matchAll(
    new RegExp(patterns.motion, 'gim'),
  )) {
    const wording = text.slice(index + label.length)
    if (!isSentence(wording.replace(/^(?:[-•*]|\(?\w[.)]) /, ''))) continue
    const column = text.slice(0, -wording.length).split('\n').at(-1)?.length ?? 0
    return {
      above: text.slice(0, index),
      name: number || /^special/i.test(name) ? name : '',
      wording,
      column,
    }
  }
  return null
}

/** The words before the first "Reason:", and those after it. */
export function splitAtReason(text: string): [before: string, reason: string] {
  const found = patterns.reason.exec(text)
  if (!found) return [text.trim(), '']
  return [text.slice(0, found.index).trim(), text.slice(found.index + found[0].length).trim()]
}

const moverLabel =
  '(?:moved|proposed)(?: by\\b|:)|(?:mover|proposer|antragsteller(?:in)?|motionär|förslagsställare|proponente):|' +
  '(?:eingebracht|beantragt) von|(?:proposée?|présentée?) par|(?:propuest|presentad)[ao] por'
const seconderLabel =
  'seconded(?: by\\b|:)|seconder:|unterstützt von|appuyée? par|(?:secundad|apoyad)[ao] por|stöds av'
const backerLabels = new RegExp(`(${moverLabel})|${seconderLabel}`, 'gi')

/** The names after "Moved by" and "Seconded by", if a line begins with one of these. */
export function moversIn(line: string): { role: 'mover' | 'seconder'; name: string }[] {
  const bare = line.replace(/^[-•*] /, '').replace(/^\((.*)\)\.?$/, '$1')
  const found = [...bare.matchAll(backerLabels)]
  if (found[0]?.index !== 0) return []
  return found.map(({ 0: label, 1: mover, index }, at) => ({
    role: mover ? 'mover' : 'seconder',
    name: bare
      .slice(index + label.length, found[at + 1]?.index)
      .replace(/^[ :]+|[ ,;./–-]*(?: (?:and|und|et|och|y) )?$/g, ''),
  }))
}

/** "Moved:" can also begin a wording, so without "by" the line may have only such labels and capitalised names. */
export function namesMover(line: string): boolean {
  if (/^\(?(?:moved|proposed|seconded) by [^:]{1,100}$/i.test(line))
    return !/\b(?:that|to)\b|\w{4}\. (?!seconded)/i.test(line)
  const names = moversIn(line).map(({ name }) => ` ${name}`)
  const isName = (words: string): boolean =>
    /^(?:(?: (?:the|v[ao]n|de[lr]?|la|af)){0,2} \p{Lu}[\p{L}.’'-]*){1,4}$/u.test(words)
  return names.length > 0 && names.every(isName)
}

/** A line's words, and its last sentence or bracket if that only says who moves and seconds them. */
export function splitAtMovers(line: string): [words: string, movers: string] {
  const starts = line.matchAll(new RegExp(`(?:^|(?<=[.!] ))(?:${backerLabels.source})|^[-•*] | ?\\(`, 'gi'))
  const at = [...starts].find(({ index }) => namesMover(line.slice(index).trim()))?.index ?? line.length
  return [line.slice(0, at).trim(), line.slice(at).trim()]
}
