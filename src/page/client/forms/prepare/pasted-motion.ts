// A motion's text is its wording. Invitations often have the proposal in the item's own line, and only its movers or a reason below.

type Pasted = Readonly<{ title: string; text: string }>

const formula = /(?:^|[:–-] )["“]?(?:that|dass|que|att) /im
/** A year only names a matter. */
const shortName = /^[^\s\d]+(?: [^\s\d]+)?(?: (?:19|20)\d\d)?$/

/** A title that was too long has been cut, and stands whole in the text. */
export const hasTitleApart = ({ title, text }: Pasted): boolean =>
  text !== '' && !text.startsWith(title.replace(/ …$/, ''))

/** What the preview proposes. A needless heading in a resolution does less harm than a lost proposal. */
export const mayBeProposal = ({ title, text }: Pasted): boolean =>
  formula.test(title) || !(formula.test(text) || shortName.test(title))
