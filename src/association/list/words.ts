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
  /\b(?:members?|membership|contact|user|owner|primary|main|mitglieds?|eigentumer|adherente?|membre|coproprietaire|medlem|socio|miembro|lid|of|the|de|du|del|des|la|l|d|s|your|ihr|votre|as a|als|som|como)\b/g

export const nameRoles = ['name', 'first', 'last', 'organisation'] as const

const mail = '(?:e?mail(?:address|adresse|adres|adress)?|courriel|epost|correo(?:electronico)?)'

/** Words that tell apart the addresses of one person. */
const place =
  '(?:work|home|business|office|private?|personal|other|second(?:ary)?|alternat(?:iv)?e|dienstlich|geschaftlich|arbeit|pro(?:fessionnel)?|perso(?:nnel)?|arbete|jobb|hem|trabajo|werk|prive|[2-4])'

/** A part of a postal address, as in "Home Street", "PLZ privat" or "Address 1 - City". */
const postal = (words: string): RegExp =>
  anyOf(
    `(?:home|mailing|postal|address1?|adresse)?(?:${words.trim().replace(/\s*\n\s*/g, '|')})(?:privat|domicile)?`,
  )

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
  middle: [
    anyOf(
      'middlename|middlepartname|mittlerernamensteil|partiecentralenom|partecentralnombre|additionalname|tussenvoegsel|namenszusatz|mellannamn',
    ),
  ],
  last: [
    anyOf(
      'last(?:name)?|surname|lname|nachname|zuname|nomfamille|efternamn|efternavn|etternavn|achternaam|(?:primer|segundo)?apellidos?[12]?|cognome',
    ),
    // Beside a last name this is the household's.
    anyOf('familyname|familienname'),
  ],
  organisation: [
    anyOf(`organi[sz]a(?:t|c)ion(?:name|ifthereisnoname|fallsohnenamen|adefautnom|omnamnsaknas|sinohaynombre)?
      company(?:name)?|firma|firmenname|societe|raisonsociale|foretag|empresa`),
  ],
  email: [
    anyOf(`e?mail(?:address|adresse|adres|adress)?1?(?:value)?|(?:adresse)?(?:e?mail|courriel|mel)|adresseelectronique
      epost(?:adress)?|mejl(?:adress)?|correo(?:electronico)?|(?:primare|haupt)email(?:adresse)?`),
    anyOf(`${place}${mail}|${mail}${place}(?:value)?`),
    /^(?!.*(?:label|type|status|opt|bounce|hold|bundle|konto|holder|disabled|delivery|consent|subscri|newsletter|emergency|notfall|donot)).*(?:email|courriel|epost(?!al|code)|correo)/,
  ],
  end: [
    anyOf(`(?:end|expiry|expiration|leaving|exit|resignation|termination|cancellation|death)(?:date)?|date(?:left|leaving|death|resigned)
      left(?:on|date)?|ends|expires(?:on)?|(?:valid|paid(?:up)?)?(?:until|through)|resigned(?:on)?
      lastday|letztertag|dernierjour(?:adhesion)?|sistadag(?:en)?|ultimodia|einddatum|bezahltbis
      austritt(?:sdatum|am)?|ausgetreten(?:am|zum)?|(?:mitgliedschaft)?(?:ende|bis)|sterbe(?:tag|datum)|verstorbenam|gekundigtzum
      (?:date)?(?:fin(?:adhesion)?|sortie|depart|radiation|demission|deces)
      uttrade(?:sdatum)?|uttradd|slutdatum|(?:fecha)?baja`),
  ],
  status: [
    anyOf('(?:mitglieds|mitgliedschafts|medlems)?status|statut(?:commande|adhesion)?|estado|situacion'),
  ],
  entitled: [
    anyOf(`entitled(?:tovote)?|(?:may|can)vote|aledroitvote|farrosta|tienederechoavoto|stemgerechtigd|stemrecht|voting(?:rights?)?|eligible(?:tovote)?|isactive|enabled|active
      stimmberechtigt|stimmrecht|droitvote|votant|rostberattigad|rostratt|derechoavoto|puedevotar`),
  ],
  former: [
    anyOf(`archived|deceased|isdeceased|former|inactive|hasleft|ehemalig|verstorben|archiviert|ausgeschieden
      radie|aquitte|avliden|harslutat|debaja`),
  ],
  weight: [
    anyOf(`(?:vote|voting)?weight|shares?|votes|numbervotes|stimm(?:en)?gewicht|gewicht|stimmen(?:zahl|anzahl)?|anzahlstimmen|(?:stimm|miteigentums)?anteile?|mea
      tantiemes?|milliemes?|(?:nombre)?voix|quotepart|poids|andel(?:stal|ar)?|(?:antal)?roster|rostetal|(?:coeficiente|cuota)participacion|coeficiente|peso|votos
      (?:tantiemes|milliemes)generaux|percent(?:age)?(?:interest|ownership)|breukdeel|stemmen
      votesorshares|stimmenoderanteile|voixoutantiemes|rosterellerandelar|votosocuotas`),
  ],
  born: [
    anyOf(`born(?:on)?|birth(?:date|day)?|datebirth|dob|geb(?:urts)?(?:datum|tag|dat)?|geb(?:oren)?(?:am)?|geboortedatum
      (?:date)?naissance|nee?le|fodelse(?:datum|dag)|fodd|(?:fecha|f)?nacimiento|f(?:echa)?nac`),
    anyOf('pers(?:on)?(?:nummer|nr)'),
  ],
  street: [
    postal(`street(?:address|name|(?:and)?(?:house)?(?:number|no))?1?|str(?:a(?:ss|ß)e)?(?:(?:und|u)?(?:haus)?(?:nummer|nr))?|straat
      (?:n(?:umero)?et)?(?:rue|voie)|gat(?:a|uadress)|utdelningsadress|calle(?:ynumero)?`),
    postal(
      'address(?:line)?1?|adresse?(?:postale)?1?|adres|(?:post)?anschrift|postadresse|direccion(?:postal)?|domicilio',
    ),
    postal(`(?:street|address(?:line)?|adresse?|direccion)2|supplementaladdress1?|extendedaddress|adress(?:ierungs)?zusatz
      complement(?:adresse)?|co(?:adress)?`),
  ],
  house: [
    postal('(?:house|haus|hs|huis|gatu)(?:number|nummer|no|nr)'),
    postal('(?:numero|no?)(?:rue|voie|calle)'),
    postal('(?:house|haus|huis)(?:number|nummern?|no|nr)(?:addition|suffix|zusatz|toevoeging)|toevoeging'),
  ],
  postcode: [
    postal(
      'post(?:al)?code|zip(?:code)?|zippostalcode|plz|postleitzahl|cp|cod(?:e|igo)?postal|post(?:nummer|nr)',
    ),
  ],
  town: [
    postal(`town|city|towncity|citytown|(?:place)?residence|(?:plz(?:und)?)?(?:wohn)?ort|stadt|(?:cp|codepostal)?(?:et)?ville|commune
      localite|postort|stad|ciudad|localidad|poblacion|municipio|(?:woon)?plaats`),
    // In Sweden this is the postcode and the town.
    anyOf('postadress'),
  ],
  country: [postal('country(?:region)?|land(?:region)?|staat|pays|pais')],
  joined: [
    anyOf(`join(?:ed|ing)?(?:on|date)?|(?:date|day)join(?:ed|ing)|(?:member)?since|(?:date)?admission(?:date)?|admitted(?:on)?
      (?:ein|bei)tritt(?:sdatum|am)?|(?:ein|bei)getreten(?:am)?|aufnahmedatum|seit|date(?:adhesion|entree)|depuis(?:le)?
      intrade(?:sdatum)?|sedan|fecha(?:alta|ingreso)|desde|sinds`),
  ],
  groups: [
    anyOf(`groups?|committees?|member(?:ship)?(?:class|type|level|category)|gruppen?|gremi(?:um|en)|mitglieds(?:chafts)?art|abteilung(?:en)?
      groupes?|grupp(?:er)?|medlems(?:typ|kategori)|grupos?|groep(?:en)?`),
  ],
  account: [
    anyOf(`github(?:account|login|user(?:name)?|name|handle|id|konto)?|(?:compte|cuenta)github
      signinaccount|anmeldekonto|compteconnexion|cuentaacceso|inloggningskonto`),
    anyOf('accounts?'),
    anyOf('usernames?|logins?|handles?'),
  ],
}

/** A lower `doubt` is a surer sign. */
export type Named = Readonly<{ role: Role; doubt: number }>

/** The role that a heading names. */
export function roleOf(heading: string): Named | null {
  if (heading.length > 80 || heading.includes('@')) return null
  const words = plain(heading.replace(/\s*\(.*\)\s*$/, ''))
  if (/^contact (?:number|no|nr|num|#)$/.test(words)) return null
  for (const form of [words, words.replace(whose, '')].map((one) => one.replaceAll(' ', '')))
    for (const [role, patterns] of Object.entries(headings)) {
      const doubt = patterns.findIndex((pattern) => pattern.test(form))
      if (doubt !== -1) return { role: role as Role, doubt }
    }
  // A member's groups may be spread over numbered columns.
  const unnumbered = /^(\D+)\d\d?$/.exec(words)?.[1]
  const named = unnumbered ? roleOf(unnumbered) : null
  return named?.role === 'groups' ? named : null
}

/** Whether a heading of addresses may name somebody besides the member, as "Parent email" and "Email (guardian)" do. */
export const mayHeadOthersAddresses = (heading: string): boolean =>
  roleOf(plain(heading).replace(whose, ''))?.doubt === 2

/** Whether a heading says that the words below it are no names of people. */
export const isLabelHeading = (heading: string): boolean =>
  /\b(?:id|precinct|district|ward|region|branch|section|department|group|role|type|language|mode|password)$/.test(
    plain(heading),
  )

export const mentionsBirth = (heading: string): boolean =>
  /birth|geburt|naiss|nacim|fodel/.test(plain(heading))

export const isStreet = (heading: string): boolean =>
  /\b(?:street|road|rue|voie|calle|via|adresse?|address)\b|(?:stra(?:ss|ß)e|str|straat|gata|gade|vej)\b/.test(
    plain(heading),
  )

/** Parts of headings that are too weak to choose a column by, but are a reason to ask about it, or not to. */
const hints = {
  vote: /vot|voix|(?<!zu|be)stimm|wahlber|\bstem|\brost|g[lł]os|hlas|\baani|szavaz|eligib/,
  shares:
    /share|anteil|tantiem|millie|millesim|quote ?part|quotit|coefic|participa[ct]i|andel|aandeel|breuk|udzia|podil|osuus|fracao|permil|per ?cent|pro[zc]ent|po(?:u)?rcent|ownership|entitlement|weight|gewicht|\b(?:parts|units|mea)\b/,
  end: /\b(?:until|till?|to(?= date$|$)|t o m|thru|through|bis|end(?:e|s|ed)?|fin|fine|hasta|tot|ate|jusqu)\b|expir|leav|left|last day|resign|exit|terminat|cancel|lapse|austr[ie]|ausge[st]|kundig|ablauf|sortie|depart\b|quitt|baja|vencim|caduc|uttr|utgar|slut|\beind|opzeg|verval|scaden|cessa|saida|u[dt]meld/,
  money:
    /fee|dues|amount|price|cost|balance|donat|beitrag|betrag|kosten|spende|cotis|montant|tarif|avgift|belopp|importe|saldo|discount|rabat|remise/,
  other:
    /birth|born|geb|naiss|naci|nasc|fodd|fodel|join|since|start|begin|(?:ein|bei)tritt|seit|entree|inscri|intrad|creat|updat|modif|login|zip|post|plz|phone|tel|mobil|fax|iban|konto|account|year|jahr|annee|news|consent|photo|foto|sepa|mandat|mail|gender|geschlecht|number|nummer|numero|compan|\b(?:dob|age|alter|alta|sexe?|id|n[or]|lot|plots?|parzelle|parcell?[ae]|garten|garden|berth|flat|unit|floor|piso|etage|wohnung)\b/,
}

export function hintsOf(heading: string): Record<keyof typeof hints, boolean> {
  const has = (kind: keyof typeof hints): boolean => hints[kind].test(plain(heading.slice(0, 200)))
  const [shares, money] = [has('shares') || /[%‰]/.test(heading), has('money') || /\p{Sc}/u.test(heading)]
  return { vote: has('vote'), shares, end: has('end'), money, other: money || has('other') }
}

const is =
  (words: RegExp) =>
  (cell: string): boolean =>
    words.test(plain(cell).replaceAll(' ', ''))

export const isYes = (cell: string): boolean => /^[✓✔☑]/u.test(cell) || saysYes(cell)
const saysYes = is(anyOf('y|yes|true|1|x|j|ja|wahr|o|oui|vrai|sant|si|verdadero|sim|tak|ano|kylla|igen'))
export const isNo = is(anyOf('n|no|false|0|nein|falsch|non|faux|nej|falskt|falso|nee|nei|nao|nie|ne|ei|nem'))

/** "Members" as a caption has it, also at the end of a compound. "Van der Leden" is a name. */
const group =
  /(?:members|mitglieder|membres|adherents|medlemmar|medlemmer|socios|miembros|(?<!der )leden|owners|eigentumer|proprietaires|propietarios)\b/

export const namesGroup = (cell: string): boolean => group.test(plain(cell))

/** "Former members" says what "former" says. */
const isStatus =
  (words: RegExp) =>
  (cell: string): boolean =>
    [plain(cell), plain(cell).replace(group, '')].some((form) => words.test(form.replace(/[ \d]/g, '')))

export const isMembersStatus = isStatus(
  anyOf(`new|voting|current|grace|actives?|members?|full|paid|honorary|life(?:time)?|never|pendingrenewal|pendinglevelchange
    aktiv[ea]?|mitglied(?:er)?|ordentliche?|ehrenmitglied(?:er)?|unbefristet|actifs?|valide|ajour|membres?|avie
    medlem(?:mar)?|betald|tillsvidare|activ[oa]s?|alta|socios?|vitalici[oa]`),
)

export const isFormerStatus = isStatus(
  anyOf(`expired|cancell?ed|deceased|lapsed|suspended|resigned|former(?:member)?|ex(?:member)?|past|left|archived|inactive|terminated|refunded|non(?:member|members)
    ausgetretene?|austritte|ausgeschiedene?|ausgeschlossene?|ehemalig(?:es?)?(?:mitglied)?|verstorbene?|inaktiv[ea]?|keinmitglied
    annulee?|remboursee?|refusee?|radiee?s?|demissionnaires?|decedee?s?|ancien(?:ne)?s?|inacti(?:f|ve)s?|expiree?
    uttradda?|avslutade?|avlid(?:en|na)|utesluten|tidigare|foredetta|bajas?|fallecid[oa]s?|inactiv[oa]s?|antigu[oa]s|oud`),
)

export const isVotelessStatus = isStatus(
  anyOf('nonvoting|novote|ohnestimmrecht|nichtstimmberechtigte?|sansdroitdevote|utanrostratt|sinvoto'),
)

const isRetiredStatus = isStatus(
  anyOf('emerit[a-z]*|alumn[a-z]+|retired|observers?|removed|ineligible|onleave|steppeddown'),
)

/** Whether a remark may deny a vote, as "emeritus" and "inactive since May" do. */
export const mayDenyVote = (remark: string): boolean =>
  [remark, ...remark.split(/[ ,;]+/)].some(
    (part) => isFormerStatus(part) || isVotelessStatus(part) || isRetiredStatus(part),
  )

/** Under such a heading a "no" is about the membership, not only about the vote. */
export const asksIfActive = is(anyOf('(?:is)?active|enabled'))

/** Under "Membership enabled" a "no" may be about either. */
export const mayAskIfActive = (heading: string): boolean =>
  !asksIfActive(heading) && asksIfActive(plain(heading).replace(whose, ''))

export const isOffice = (cell: string): boolean =>
  /chair|pr[ae]sident|vorsitz|ordforande|se[ck]ret[ae]r|schriftfuhr|treasurer|tresori|tesorer|kass(?:enwart|ier|or)|schatzmeist/.test(
    plain(cell),
  )

export const areOffices = (words: readonly string[]): boolean => words.filter(isOffice).length > 1

export const namesCommittee = (heading: string): boolean => /\b(?:committee|gremium)\b/.test(plain(heading))

/** In its period of grace a membership goes on, though its end date has passed. */
export const isGrace = is(anyOf('grace'))

/** The line that sums a list up, as in "Total" or "120 members". */
export const isTotal = (cell: string): boolean =>
  /^(?:(?:grand )?total|totalt|sum|summe|summa|gesamt|insgesamt|anzahl|antal|count)(?: (?:members|mitglieder))?(?: \d.*)?$|^\d+ (?:members|rows|records|mitglieder|membres|adherents|medlemmar|socios)$/.test(
    plain(cell),
  )

/** Whether "total" or "sum" stands in a cell. It may be a name, as in "Total Energies". */
export const namesSum = (cell: string): boolean =>
  /\b(?:sub)?tota{1,2}l[est]{0,2}\b|summ[ae]\b|\b(?:suma?|somme|ergebnis)\b|gesamt/.test(plain(cell))
