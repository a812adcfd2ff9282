// The pages' own words for an item's kind. Programs keep the reading of `kindOf`.

import { isLastBusiness, type Kind, kindOf, words } from '../../../../meeting/voting/item-kinds.ts'
import { namesCandidates } from './pasted-names.ts'

const formula = /^(?:that|dass) /i
const earlierMinutes = /^(?:minutes|protokoll|procès-verbal|acta) (?:of|from|vom|d[eu][lr]?) /i

const vote = words(
  "vot(?:es?|ing) (?:on|to|for|sur|pour|d[eu]s?|d(?=[’']))|(?<=[(–-] ?| and | et )vote(?! of)|^votes?(?= ?:)|" +
    'abstimmung(?! mit)|omröstning|votaci[oó]n|votar|voter(?= l)',
)
const decision = words(
  'proposal|ratif(?:y|ication|ier|icación|icar)|^to (?:decide|resolve|agree|authori[sz]e)|decision (?:on|to)|' +
    '(?:motions|resolutions|proposals) to|festsetzung|festlegung|entscheidung über|beschluss(?:vorschlag|vorlage)|~santrag|' +
    'proposition|fixation|approuver|décision (?:sur|de)|^förslag|förslag (?:om|till|att|på)|fastställ(?:a|else)|antagande|fijación|aprobar|decisión sobre',
)
const motions = words(
  'motions|r[eé]solutions|proposals|~anträgen?|beschlüsse|beschlussfassungen|abstimmungen|propositions|' +
    '~motioner|propositioner|(?:inkomna|styrelsens) förslag$|mociones|propuestas|votaciones',
)

/** A heading such as "Motions" is not voted on, but the items below it are. */
export const announcesMotions = (title: string): boolean => motions().test(title)

/** Minutes are approved, as a report is. */
export function kindByWords(title: string, text: string, kindAbove: Kind | undefined): Kind {
  const kind = kindOf(title)
  if (formula.test(title) || (kind === 'report' && title.search(vote()) === 0)) return 'motion'
  if (kind !== 'other') return kind
  if (formula.test(text)) return 'motion'
  if (earlierMinutes.test(title)) return 'report'
  if (namesCandidates(text)) return 'election'
  const isVotedOn = (vote().test(title) || decision().test(title)) && !isLastBusiness(title)
  return kindAbove ?? (isVotedOn ? 'motion' : 'other')
}
