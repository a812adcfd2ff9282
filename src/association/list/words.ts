// The words by which columns and their values are understood, in the languages of Plenum and their neighbours. They are
// written as `plain` leaves them.
import type { Role } from './types.ts'

/** Lower case without accents, and single spaces in the place of punctuation. */
export const plain = (text: string): string =>
  text
    .replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ')
    .toLowerCase()
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .replace(/[^\p{L}\p{N}#]+/gu, ' ')
    .trim()

const anyOf = (words: string): RegExp =>
  new RegExp(
    `^(?:${words
      .trim()
      .replace(/\s*\n\s*/g, '|')
      .replaceAll(' ', '')})$`,
  )

/** Words that only say whose column it is, as in `mitglied_vorname` or `Nom de l'adhérent`. */
const whose =
  /\b(?:members?|membership|contact|user|owner|primary|main|mitglieds?|eigentumer|adherente?|membre|coproprietaire|medlem|socio|miembro|lid|of|the|de|du|del|des|la|l|d|s|your|ihr|votre)\b/g

/** For each role its headings without spaces, the surest first. */
const headings: Readonly<Record<Role, readonly RegExp[]>> = {
  number: [
    anyOf(`(?:externe)?(?:mitglieds?|mitglieder|mitgl|mgl|medlems?|lid|member|membership)(?:number|nummer|no|nr|num|#)
      (?:numero|num|no|n)(?:de|d)?(?:adherent|membre|socio|miembro|carte|licence)
      matricule`),
    anyOf('(?:member|membership|mitglieds?|medlems?|contact|user)?id|identifiant'),
    anyOf('number|nummer|numero|no|nr|num|n|#'),
  ],
  name: [
    anyOf(`(?:full|display|complete)name|vollstandigername|vorundnachname|vornamenachname|namevorname|nachnamevorname
      nomcomplet|nom(?:et)?prenom|prenom(?:et)?nom|fullstandigtnamn|forochefternamn|nombrecompleto|nombreyapellidos?|apellidosynombre
      first(?:name)?(?:and)?lastname|last(?:name)?first(?:name)?`),
    anyOf('names?|nom|namn|navn|naam|nombre|nome'),
    anyOf(
      'member|mitglied|medlem|adherent|membre|socio|owner|eigentumer|(?:co)?proprietaire|propietario|agare|person|voter',
    ),
  ],
  first: [
    anyOf(
      'first(?:names?)?|given(?:names?)?|forenames?|christianname|fname|vornamen?|rufname|prenoms?|fornamn|fornavn|tilltalsnamn|voornaam',
    ),
  ],
  middle: [anyOf('middlename|additionalname|tussenvoegsel|namenszusatz|mellannamn')],
  last: [
    anyOf(
      'last(?:name)?|familyname|surname|lname|nachname|familienname|zuname|nomfamille|efternamn|efternavn|etternavn|achternaam|(?:primer|segundo)?apellidos?[12]?|cognome',
    ),
  ],
  organisation: [
    anyOf('organi[sz]ation(?:name)?|company(?:name)?|firma|firmenname|societe|raisonsociale|foretag|empresa'),
  ],
  email: [
    anyOf(`e?mail(?:address|adresse|adres|adress)?1?(?:value)?|(?:adresse)?(?:e?mail|courriel|mel)|adresseelectronique
      epost(?:adress)?|mejl(?:adress)?|correo(?:electronico)?|(?:primare|haupt)email(?:adresse)?`),
    /^(?!.*(?:label|type|status|opt|bounce|hold|bundle|konto|holder|disabled|delivery|consent|subscri|newsletter|emergency|notfall|donot)).*(?:email|courriel|epost|correo)/,
  ],
  end: [
    anyOf(`(?:end|expiry|expiration|leaving|exit|resignation|termination|cancellation|death)(?:date)?|date(?:left|leaving|death|resigned)
      left(?:on|date)?|ends|expires(?:on)?|(?:valid)?until|resigned(?:on)?
      austritt(?:sdatum|am)?|ausgetreten(?:am|zum)?|(?:mitgliedschaft)?(?:ende|bis)|sterbe(?:tag|datum)|verstorbenam|gekundigtzum
      (?:date)?(?:fin(?:adhesion)?|sortie|depart|radiation|demission|deces)
      uttrade(?:sdatum)?|uttradd|slutdatum|(?:fecha)?baja`),
  ],
  status: [
    anyOf('(?:mitglieds|mitgliedschafts|medlems)?status|statut(?:commande|adhesion)?|estado|situacion'),
  ],
  entitled: [
    anyOf(`entitled(?:tovote)?|(?:may|can)vote|voting(?:rights?)?|eligible(?:tovote)?|isactive|enabled|active
      stimmberechtigt|stimmrecht|droitvote|votant|rostberattigad|rostratt|derechoavoto|puedevotar`),
  ],
  former: [
    anyOf('archived|deceased|isdeceased|former|inactive|ehemalig|verstorben|archiviert|radie|avliden'),
  ],
  weight: [
    anyOf(`(?:vote|voting)?weight|shares?|votes|numbervotes|stimm(?:en)?gewicht|gewicht|stimmen(?:zahl|anzahl)?|anzahlstimmen|(?:stimm|miteigentums)?anteile?|mea
      tantiemes?|milliemes?|(?:nombre)?voix|quotepart|poids|andel(?:stal|ar)?|(?:antal)?roster|rostetal|coeficiente|peso|votos`),
  ],
}

/** The role that a heading names. A lower `doubt` is a surer sign. */
export function roleOf(heading: string): { role: Role; doubt: number } | null {
  if (heading.length > 80 || heading.includes('@')) return null
  const words = plain(heading.replace(/\s*\(.*\)\s*$/, ''))
  for (const form of [words, words.replace(whose, '')].map((one) => one.replaceAll(' ', '')))
    for (const [role, patterns] of Object.entries(headings)) {
      const doubt = patterns.findIndex((pattern) => pattern.test(form))
      if (doubt !== -1) return { role: role as Role, doubt }
    }
  return null
}

const is =
  (words: RegExp) =>
  (cell: string): boolean =>
    words.test(plain(cell).replaceAll(' ', ''))

export const isYes = (cell: string): boolean => /^[✓✔☑]/u.test(cell) || saysYes(cell)
const saysYes = is(anyOf('y|yes|true|1|x|j|ja|wahr|o|oui|vrai|sant|si|verdadero'))
export const isNo = is(anyOf('n|no|false|0|nein|falsch|non|faux|nej|falskt|falso'))

export const isMembersStatus = is(
  anyOf(`new|current|grace|active|member|full|paid|honorary|life|pendingrenewal|pendinglevelchange
    aktiv|mitglied|ordentlich|ehrenmitglied|actif|valide|ajour|membre|medlem|betald|activ[oa]|alta|socio`),
)

export const isFormerStatus = is(
  anyOf(`expired|cancell?ed|deceased|lapsed|suspended|resigned|former(?:member)?|exmember|left|archived|inactive|terminated|refunded|nonmember
    ausgetreten|ausgeschieden|ausgeschlossen|ehemalig(?:es?)?(?:mitglied)?|verstorben|inaktiv|keinmitglied
    annulee?|remboursee?|refusee?|radiee?|demissionnaire|decedee?|ancien(?:ne)?|inacti(?:f|ve)|expiree?
    uttradd|avslutad|avliden|utesluten|baja|fallecid[oa]|inactiv[oa]`),
)

/** In its period of grace a membership goes on, though its end date has passed. */
export const isGrace = is(anyOf('grace'))

/** The line that sums a list up, as in "Total" or "120 members". */
export const isTotal = (cell: string): boolean =>
  /^(?:(?:grand )?total|totalt|sum|summe|summa|gesamt|insgesamt|anzahl|antal|count)(?: (?:members|mitglieder))?(?: \d.*)?$|^\d+ (?:members|rows|records|mitglieder|membres|adherents|medlemmar|socios)$/.test(
    plain(cell),
  )
