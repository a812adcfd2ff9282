// The postal form of French co-owners, after the model of the arrêté of 2 July 2020. The model may be added to but not
// cut, so its mentions and its reminder of the law are in French whatever the association's language.
import { formTextsIn } from '../../meeting/api.ts'
import { type Markup, markup } from '../../edge/html/markup.ts'
import type { Form } from './form.ts'
import { questionsTable } from './form-questions.ts'
import type { Holder } from './list.ts'
import { dayText, type Notice, textsIn, whenText } from './notice.ts'
import { blank, paragraphs } from './paper-parts.ts'

const law = [
  'Loi n° 65-557 du 10 juillet 1965, article 17-1 A, alinéa 2 : « Les copropriétaires peuvent, par ailleurs, voter par correspondance avant la tenue de l’assemblée générale, au moyen d’un formulaire établi conformément à un modèle fixé par arrêté. Si la résolution objet du vote par correspondance est amendée en cours d’assemblée générale, le votant par correspondance ayant voté favorablement est assimilé à un copropriétaire défaillant pour cette résolution. »',
  'Décret n° 67-223 du 17 mars 1967, article 9, alinéa 2 : « Le formulaire de vote par correspondance mentionné au deuxième alinéa de l’article 17-1 A est joint à la convocation. »',
  'Article 9 bis : « Pour être pris en compte lors de l’assemblée générale, le formulaire de vote par correspondance est réceptionné par le syndic au plus tard trois jours francs avant la date de la réunion. Lorsque le formulaire de vote est transmis par courrier électronique à l’adresse indiquée par le syndic, il est présumé réceptionné à la date de l’envoi. »',
  'Article 14, alinéas 1 à 4 : « Il est tenu une feuille de présence, pouvant comporter plusieurs feuillets, qui indique les nom et domicile de chaque copropriétaire ou associé : présent physiquement ou représenté ; participant à l’assemblée générale par visioconférence, par audioconférence ou par un autre moyen de communication électronique ; ayant voté par correspondance avec mention de la date de réception du formulaire par le syndic. »',
  'Article 14-1 : « Au moment du vote, le formulaire de vote par correspondance n’est pas pris en compte lorsque le copropriétaire, l’associé ou leur mandataire est présent à l’assemblée générale, quelle que soit la date à laquelle a été établi ou reçu le formulaire de vote par correspondance ou le mandat avec délégation de vote, y compris en cas de délégation de vote sans désignation d’un mandataire. »',
  'Article 17, alinéa 3 : « Le procès-verbal comporte, sous l’intitulé de chaque question inscrite à l’ordre du jour, le résultat du vote. Il précise les noms et nombre de voix des copropriétaires ou associés qui se sont opposés à la décision, qui se sont abstenus, ou qui sont assimilés à un copropriétaire défaillant en application du deuxième alinéa de l’article 17-1 A de la loi du 10 juillet 1965. »',
]

/** A mention with its value, or with a line to write that on. */
const mention = (label: string, value: string): Markup =>
  value === '' ? blank(label) : markup`<p>${label}\u00a0: <b>${value}</b></p>`

export function frenchForm(notice: Notice, { until, items, building, version }: Form, voter: Holder): Markup {
  const t = textsIn('fr')
  const { street, postcode, town, country } = voter.postal
  const home = [street, [postcode, town].filter(Boolean).join(' '), country].filter(Boolean).join(', ')
  const [when, place] = [whenText(notice, t), notice.place || notice.call]
  return markup`<article lang="fr"><header dir="auto">${notice.association}</header><h2>Formulaire de vote par correspondance</h2>
<div>${mention('Objet', `Assemblée générale des copropriétaires (${notice.title})`)}${mention('Adresse de l’immeuble', building)}
${mention('Lieu de la réunion', place)}${mention('Date et heure de la réunion', when)}
${mention('Formulaire à renvoyer à l’adresse postale ou électronique', notice.returnTo)}${blank('Nom de la personne qui le reçoit')}
${mention('Date limite de réception', dayText(new Date(Date.parse(until) - 1), notice, t))}${mention('Version du formulaire', version)}</div>
<div>${mention('Je soussigné(e), copropriétaire, associé(e) ou mandataire', voter.name)}${mention('demeurant', home)}
${blank('titulaire du ou des lots (numéros) au sein de l’immeuble mentionné en objet')}</div>
<p>après avoir pris connaissance de l’ordre du jour et des documents annexés à la convocation, souhaite émettre sur chacune des questions inscrites à l’ordre du jour de l’assemblée générale des copropriétaires convoquée le ${when} le vote exprimé dans le tableau ci-dessous.</p>
${questionsTable(items, voter, formTextsIn('fr'), true)}
<div class="signed">${blank('Fait à, le')}${blank('Signature (toutes les pages du formulaire doivent être paraphées, et la dernière page doit être signée)')}</div>
<div class="law"><h3>Rappel des dispositions légales et réglementaires</h3>${paragraphs(law)}</div></article>\n`
}
