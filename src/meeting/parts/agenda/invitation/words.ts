// What invitations in English, German, French, Swedish and Spanish say. Lines are compared in lower case.

const agenda =
  'agenda|order of business|tagesordnung|traktanden|dagordning|föredragningslista|ordre du jour|orden del d[ií]a'
const before =
  'the|our|proposed|provisional|preliminary|draft|final|meeting|agm|die|unsere|vorläufige|vorgeschlagene|geplante|endgültige|' +
  "vorschlag|entwurf|zur|der|förslag|till|preliminär|föreslagen|projet|propuesta|siguiente|el|de|[ld]['’]"

const label = new RegExp(
  `^(?:(?:${before}) ?){0,3}(?:${agenda})(?:spunkte|liste| items)?(?: ?:?$| ?[(–—/-]| \\d| (?:for|of|für|der|zur|för|vid|de|du|provisoire|prévisionnel|del|para|provisional)\\b)`,
  'u',
)
const mention = new RegExp(agenda, 'u')
const business =
  /opening|welcome|call to order|apologies|minutes|report|accounts|election|other business|eröffnung|begrü(?:ß|ss)ung|bericht|entlastung|wahl|verschiedenes|sonstiges|öppna|berättelse|ansvarsfrihet|val av|övriga|ouverture|accueil|rapport|comptes|quitus|élection|questions diverses|apertura|bienvenida|acta de|informe|cuentas|presupuesto|elecci[oó]n|ruegos y preguntas/u
const annex =
  /^(?:annex|append|attach|enclos|document|anhang|anhänge|anlage|beilage|unterlagen|dokument|bilag|handlingar|pièces? jointe|anexo|adjunto)/u
const meeting =
  /invitation|notice of|general meeting|assembly|\bagm\b|einladung|versammlung|kallelse|inbjudan|årsmöte|stämma|convocation|assemblée|convocatoria|asamblea|junta general/u
const greeting =
  /^(?:dear|hello|hi|liebe[rs]?|sehr geehrte[rs]?|hallo|hej|kära|bästa|ch[eè]re?s?|bonjour|madame|mesdames|yours|regards|(?:kind|best) (?:regards|wishes)|mit \S+ grü(?:ß|ss)en|(?:viele|beste|herzliche) grü(?:ß|ss)e|med vänlig\S* hälsning\S*|(?:bien )?cordialement|(?:estimad|querid)[oa]s?(?:\/as?)?|hola|(?:muy )?atentamente|(?:un (?:cordial )?)?saludos?)(?:[ ,!]|$)/u
const signature =
  /^(?:(?:für den|der) vorstand|gez\.|styrelsen|l[ea] (?:présidente?|secrétaire|bureau)|by order|fdo\.|(?:el|la) (?:president[ea]|secretari[oa]|junta directiva)|p\.?-? ?[sd]\b)/u
const tableHead =
  /^(?:time|zeit|uhrzeit|tid|heure|horaire|hora|nr|no|n°|n\.?º|top|punkt|punto|tema|item|point|thema|topic)\.?\t\D+$/u
const date =
  /^(?:januar|februar|märz|april|mai|juni|juli|august|september|oktober|november|dezember)(?: \d{4}|[:,-]|$)/u

const unfinished =
  / (?:the|of|and|to|for|der|des|die|und|zum|zur|am|im|vom|den|dem|für|von|av|och|för|om|till|de|du|la|le|les|et|à|del|el|los|las|y|para|por)$/u

const ordinals = 'primer segund tercer cuart quint sext séptim octav noven décim undécim duodécim'.split(' ')

/** The number of a Spanish ordinal such as "Primero"; 0 for another word. */
export const ordinalOf = (word: string): number =>
  ordinals.indexOf(word.toLowerCase().replace(/[oa]$/, '')) + 1

const says = (pattern: RegExp) => (text: string) => pattern.test(text.toLowerCase())

/** Whether a line is the caption of the agenda, such as "Vorläufige Tagesordnung:". */
export const isLabel = (text: string): boolean => text.length <= 100 && says(label)(text)
export const mentionsAgenda = says(mention)
/** Whether a title is one that most general meetings have. */
export const isBusiness = says(business)
export const isAnnex = says(annex)
/** Whether a line is the title of the whole invitation. */
export const namesMeeting = (text: string): boolean => says(meeting)(text) && !isBusiness(text)
export const isGreeting = says(greeting)
/** Whether a line signs a letter, or begins its postscript. */
export const isSignature = says(signature)
export const isPostscript = says(/^p\.?-? ?[sd]\b/u)
export const isTableHead = says(tableHead)
/** Whether the text behind a number and its dot makes a German date of them. */
export const isMonth = says(date)
/** Whether a line ends in a word that no title ends in. */
export const isUnfinished = says(unfinished)
