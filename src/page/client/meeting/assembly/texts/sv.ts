import { speak } from '../../../kit/language.ts'
import { sealTexts } from './sealed.ts'
import type { AssemblyTexts } from './en.ts'

const { number, percent, plural, list } = speak('sv')

const parts: Record<string, string> = {
  '1/2': 'hälften',
  '1/3': 'en tredjedel',
  '2/3': 'två tredjedelar',
  '1/4': 'en fjärdedel',
  '3/4': 'tre fjärdedelar',
}

export const sv: AssemblyTexts = {
  number,
  percent,
  list,
  share: ([n, d], atLeast) =>
    `${atLeast ? 'minst' : 'mer än'} ${parts[`${n}/${d}`] ?? (d === 100 ? `${n} %` : `${n}/${d}`)}`,
  ofBase: {
    votes: 'av rösterna',
    decided: 'av ja- och nejrösterna',
    cast: 'av alla röster, nedlagda medräknade',
    present: 'av alla närvarande och företrädda',
    entitled: 'av alla röstberättigade medlemmar',
  },
  base: {
    votes: 'röster',
    decided: 'ja- och nejröster',
    cast: 'röster, nedlagda medräknade',
    present: 'närvarande och företrädda',
    entitled: 'röstberättigade medlemmar',
  },

  quorum: 'Beslutförhet',
  hereAlone: (n, all) => `${number(n)} av ${number(all)} närvarande`,
  here: (n, all) => `${number(n)} av ${number(all)} närvarande eller företrädda`,
  needed: (n) => `${number(n)} krävs`,
  reached: 'beslutfört',
  notReached: 'inte beslutfört än',
  noneNeeded: 'alltid beslutfört',
  tellReached: (n, all) =>
    `Mötet är nu beslutfört: ${number(n)} av ${number(all)} är närvarande eller företrädda.`,
  tellLost: (n, needed) =>
    `Mötet är inte längre beslutfört: ${number(n)} är närvarande eller företrädda, ${number(needed)} krävs.`,

  numbered: (n) => `Fråga ${number(n)}`,
  asked: 'rösta nu',
  done: 'du har röstat',
  notAsked: 'du röstar inte om den',
  needs: (answer, share) => `”${answer}” kräver ${share}.`,
  besides: (share) => `Dessutom krävs ${share}.`,
  mostWins: 'Svaret med flest röster vinner.',
  oneNeeds: (share) => `Ett svar kräver ${share}.`,
  ties: {
    chair: 'Vid lika röstetal avgör ordföranden.',
    lot: 'Vid lika röstetal avgör lotten.',
    fails: '',
  },
  modes: {
    named: 'Ditt namn och ditt svar står i protokollet.',
    hidden:
      'Ingen ser rösterna före slutet; sedan ser alla vem som röstade vad. Den som driver servern kan se dem när som helst.',
    secret: 'Ingen lista säger vem som röstade vad.',
  },
  forYou: 'För dig själv',
  forOther: (name) => `För ${name}`,
  forAll: 'För alla:',
  sameForAll: 'Samma för alla',
  takenBy: 'Någon annan har redan avgett den rösten.',
  castVotes: (n) => plural(n, 'Avge rösten', 'Avge # röster'),
  changeVotes: (n) => plural(n, 'Ändra rösten', 'Ändra # röster'),
  stored: (answers) =>
    `Sparat: ${list(answers.map((answer) => `”${answer}”`))}. Du kan ändra dig så länge omröstningen pågår.`,
  goneUnvoted: (n) => `Borta utan att ha röstat: ${number(n)}`,
  waitsForLost:
    'Omröstningen väntar på medlemmar som har tappat anslutningen, tills tiden är ute eller du avslutar den.',
  votedSoFar: (n, all) => `${number(n)} av ${number(all)} har röstat.`,

  carried: 'Bifallet',
  notCarried: 'Avslaget',
  tied: 'Lika röstetal',
  sum: (votes, of, base, part) => `${number(votes)} av ${number(of)} ${base} (${part})`,
  andOfAll: (n) => `och ${number(n)} av alla röstberättigade medlemmar`,
  wereNeeded: (n) => `${number(n)} krävdes`,
  nobodyVoted: 'ingen röstade ja eller nej',
  equal: (n) => `${number(n)} ja och ${number(n)} nej`,
  decides: { chair: 'Ordföranden avgör.', lot: 'Lotten avgör.', fails: '' },
  decidedBy: (name, answer) => `${name} avgjorde vid lika röstetal: ${answer}.`,
  drawn: (answer) => `Lotten avgjorde vid lika röstetal: ${answer}.`,
  wins: (answer) => `”${answer}” vinner`,
  noWinner: 'Inget svar har majoritet',
  leads: (answers, sum) => `Flest röster för ${list(answers.map((answer) => `”${answer}”`))}: ${sum}`,
  answers: (answer, votes) => `${answer} ${number(votes)}`,
  turnout: (n, all) => `${number(n)} av ${number(all)} röstade.`,
  blank: (n) => plural(n, 'En röstsedel var blank.', '# röstsedlar var blanka.'),

  proxies: 'Fullmakter',
  giveIt: 'Låt någon rösta för dig',
  giveMore: 'Personen röstar för dig när du inte är här. Du kan ta tillbaka det.',
  giveTo: 'Ditt ombud',
  give: 'Ge fullmakt',
  takeBack: 'Ta tillbaka den',
  yours: (name) => `${name} röstar för dig när du inte är här.`,
  youHold: 'Du röstar för:',
  counts: 'gäller nu',
  rests: 'vilar så länge personen är här',

  rules: 'Regler',
  noRules: 'Beslutförhet, majoriteter och fullmakter räknas inte än. Välj föreningens regler:',
  useRules: 'Använd de här reglerna …',
  changeRules: 'Ändra reglerna',
  ask: {
    rules: 'Använda de här reglerna?',
    rulesMore: 'Alla får veta det. Du kan ändra dem tills mötet öppnas, men inte ta bort dem igen.',
    rulesYes: 'Använd dem',
    anyway: 'Starta fast mötet inte är beslutfört?',
    anywayMore: (n, needed) =>
      `${number(n)} är närvarande eller företrädda, ${number(needed)} krävs. Protokollet säger att du gick vidare ändå. Beslutet kan klandras.`,
    anywayYes: 'Starta ändå',
    end: 'Avsluta omröstningen nu?',
    endMore: (n) =>
      n === 0
        ? 'Den räknas som den står. Ingen röst saknas.'
        : plural(
            n,
            'Den räknas som den står. En röst saknas än.',
            'Den räknas som den står. # röster saknas än.',
          ),
    endYes: 'Avsluta och räkna',
    tie: (answer) => `Avgöra med ”${answer}”?`,
    tieMore: 'Det står i protokollet med ditt namn och kan inte ändras.',
    tieYes: 'Avgör',
    strike: (name) => `Stryka ${name} ur röstlängden?`,
    add: (name) => `Föra in ${name} i röstlängden?`,
    rollMore: (reason) => `Protokollet säger det, med ditt namn och skälet: ${reason}`,
    rollYes: 'Ändra röstlängden',
    endProxy: (principal) => `Avsluta fullmakten från ${principal}?`,
    endProxyMore: (holder) =>
      `${holder} röstar inte längre för personen. Protokollet säger det. En ny fullmakt kan föras in.`,
    endProxyYes: 'Avsluta fullmakten',
  },
  presets: {
    pgeu: 'PostgreSQL Europe',
    de: 'Tyskland: vanligt i en Verein',
    fr: 'Frankrike: vanligt i en association 1901',
    sv: 'Sverige: vanligt i en ideell förening',
    own: 'Våra egna',
  },
  explain: {
    atLeast: (n) => `minst ${number(n)}`,
    butSomeQuorum: 'Vissa frågor har ändå ett eget krav på närvaro.',
    quorum: (share, opening) =>
      `${share} av medlemmarna måste vara närvarande eller företrädda ${opening ? 'när mötet öppnas' : 'vid varje omröstning'}.`,
    noQuorum: 'De som kommer kan besluta.',
    secondCall: 'Detta är en andra kallelse: mötet är alltid beslutfört.',
    proxies: (n) =>
      n === null
        ? 'En medlem får rösta för hur många andra som helst.'
        : plural(n, 'En medlem får rösta för en annan.', 'En medlem får rösta för # andra.'),
    noProxies: 'Ingen röstar för andra.',
    ordinary: (share) => `Ett beslut kräver ${share}.`,
    latecomers: 'Den som kommer senare får rösta.',
    noLatecomers: 'Den som kommer efter att en fråga ställts röstar inte om den.',
    secretVotes: 'En fråga kan avgöras med sluten omröstning.',
  },
  own: {
    asFraction: 'Som bråk, till exempel en tredjedel',
    part: 'Närvaro som krävs: så många medlemmar',
    whole: 'av',
    wholeMore: 'en tredjedel är 1 av 3',
    persons: 'Närvaro som krävs, i antal medlemmar',
    named: (name) => `”${name}” kräver`,
    tie: 'Vid lika röstetal',
    ties: { fails: 'faller förslaget', chair: 'avgör ordföranden', lot: 'avgör lotten' },
    secretVotes: 'Tillåt slutna omröstningar',
    quorum: 'Närvaro som krävs, i procent av medlemmarna',
    quorumMore: '0: ingen',
    at: 'Den krävs',
    opening: 'när mötet öppnas',
    vote: 'vid varje omröstning',
    ordinary: 'Ett vanligt beslut kräver',
    statutes: 'En stadgeändring kräver',
    secondCall: 'Detta är en andra kallelse',
    firstCallDate: 'Dag för det första mötet',
    untimely: (n, min, max) =>
      `Dagar sedan det första mötet: ${n}. Reglerna kräver ${min} till ${max}: besluten kan klandras.`,
    perHolder: 'Fullmakter som en medlem får ha',
    perHolderMore: '0: inga',
    latecomers: 'Den som kommer senare får rösta',
  },

  roll: 'Röstlängd och beslutförhet',
  rollForecast: 'Röstlängden fastställs när mötet öppnas. Så här vore den nu.',
  rollFixed: (n) => plural(n, 'En medlem är röstberättigad.', '# medlemmar är röstberättigade.'),
  hereAndFor: (present, represented) => `${number(present)} är här, ${number(represented)} är företrädda.`,
  lobby: {
    title: 'Vid dörren',
    admit: 'Släpp in',
    later: 'Senare',
    notOnRoll: '(inte i röstlängden)',
    more: (n) => plural(n, 'En till står vid dörren', '# till står vid dörren'),
  },
  whoIsMissing: 'Vem saknas?',
  missing: (n) => plural(n, 'En saknas:', '# saknas:'),
  nobodyMissing: 'Ingen saknas.',
  writeCount: 'För in antalet i protokollet',
  changeRoll: 'Ändra röstlängden',
  person: 'Medlem',
  choosePerson: 'Välj en medlem',
  namesFit: (n) => (n === 0 ? 'Inget namn passar.' : plural(n, 'Ett namn passar.', '# namn passar.')),
  reason: 'Skäl',
  addToRoll: 'För in …',
  strikeFromRoll: 'Stryk …',

  noProxies: 'Ingen har gett fullmakt.',
  votesFor: (holder, principal) => `${holder} röstar för ${principal}`,
  endProxy: (principal) => `Avsluta fullmakten från ${principal} …`,
  paperProxy: 'För in en fullmakt på papper',
  principal: 'Vem som företräds',
  holder: 'Ombud',
  note: 'Vad du har sett (brev av den 3 mars)',
  recordProxy: 'För in fullmakten',

  kind: 'Vad det är',
  kinds: {
    motion: 'Ett förslag',
    choice: 'Ett val mellan svar',
    election: 'Ett personval',
    plain: 'En undersökning',
  },
  kindsMore: {
    motion: 'Det första svaret är ja, det andra nej, alla andra är nedlagda röster.',
    choice: 'Ett av svaren vinner.',
    election: 'Man kryssar för namn på en valsedel.',
    plain: 'Den har bara siffror och avgör ingenting.',
  },
  majority: 'Vad som krävs',
  most: 'flest röster',
  majorityNames: {
    ordinary: 'vanligt',
    statutes: 'stadgeändring',
    dissolution: 'upplösning',
    purpose: 'ändring av ändamålet',
    persons: 'en person',
  },
  mode: 'Vem som ser rösterna',
  modeNames: { named: 'Alla, genast', hidden: 'Alla, efter slutet', secret: 'Ingen' },
  barred: 'Vem som inte får rösta om den',
  barredMore: 'De som frågan gäller, om era regler säger så (jäv).',
  admit: (name) => `Låt ${name} rösta om den`,
  extend: (n) => plural(n, '# minut till', '# minuter till'),
  endIt: 'Avsluta och räkna …',
  decideTie: 'Enligt era regler avgör ordföranden:',
  typeLot: 'Dra lott inför alla, och säg här vad som drogs:',
  runOffOf: (question) => `Omval: ${question}`,
  review: {
    title: 'Gå till omröstning om detta?',
    belongsTo: (item) => `Under punkten ”${item}”`,
    time: 'Tid för att rösta',
    modes: {
      named: 'Öppen omröstning, syns genast.',
      hidden: 'Öppen omröstning, syns efter slutet.',
      secret: 'Sluten omröstning.',
    },
    sealed: 'Rösträknarna förseglar urnan.',
    signed: 'Rösträknarna förseglar urnan och signerar röstsedlarna.',
    barred: (names) => `Får inte rösta: ${list(names)}.`,
    silent: (n) =>
      `${plural(n, 'En nominerad', '# nominerade')} har inte svarat och kommer inte med på röstsedeln. Vänta, anteckna att de tackar ja, eller fortsätt utan dem.`,
    unopposed:
      'Fråga ja eller nej för varje namn. Det finns inte fler namn än platser: annars kan ingen säga nej.',
  },

  seal: {
    computed: {
      busy: 'Sidan räknar ut den …',
      same: (lines: number) =>
        `Sidan har räknat ut den. Protokollet innehåller de rader som sidan har fått (${lines}).`,
      other:
        'Det är inte kontrollsumman för det som sidan har fått. Säg till ordföranden och spara diskussionen.',
      unknown: 'Det är serverns uppgift: sidan har inte kunnat räkna ut den.',
      check: 'Räkna ut den',
    },
    title: 'Protokollets kontrollsumma:',
    more: 'Spara den: med den går det att kontrollera senare att protokollet är kvällens.',
    minutes: 'Beslutsprotokoll',
  },
  secret: {
    phases: { papers: 'röstsedlar delas ut', urn: 'urnan är öppen', closed: 'urnan öppnas' },
    what: 'Vad ”sluten” betyder här',
    stay: 'Stanna vid den här enheten och det här fönstret tills du har röstat: din röstsedel finns bara här. Ett privat fönster glömmer den när det stängs.',
    storesNothing:
      'Det här fönstret sparar ingenting. Om du stänger det eller läser in det igen är din röstsedel borta, och det finns ingen andra.',
    drawAnyway: 'Hämta röstsedeln här ändå',
    drawing: 'Din röstsedel görs i ordning …',
    ready: 'Din röstsedel är klar. Du kan rösta så snart urnan är öppen.',
    withProxy: (name) =>
      `${name} har hämtat din röstsedel som ditt ombud och röstar för dig i den här frågan. Har du inte gett någon fullmakt, säg genast till ordföranden.`,
    withOther: (name) => `${name} har röstsedeln för den här rösten.`,
    inYourName:
      'En röstsedel har delats ut i ditt namn, men den här sidan har inte fått den. Om det inte var du på en annan sida eller enhet, och inte ditt ombud, säg genast till ordföranden: någon annan kan rösta med den.',
    tooLate: 'Röstsedlarna hade redan delats ut.',
    review: 'Granska rösten …',
    ask: 'Lägga detta i urnan?',
    yes: 'I urnan',
    forGood: 'Sedan kan det inte ändras, som papper i en urna.',
    keepOpen: 'Håll sidan öppen tills det står ”Den ligger i urnan”.',
    sealed:
      'Valt. Röstsedeln kommer till urnan inom en halv minut, så att tiden inte säger vems den är. Håll sidan öppen till dess: om du stänger den eller läser in den igen skickas röstsedeln genast, och tiden kan avslöja dig.',
    cast: 'Den ligger i urnan.',
    showCode: 'Visa röstsedelns kod',
    code: 'Kod:',
    blankPaper: 'Blank',
    wrongKey:
      'Sidan har fått en annan nyckel än den som står i protokollet. Den hämtar ingen röstsedel, för den kunde skiljas från andras. Säg till ordföranden.',
    wrong: 'Sidan har hittat ett fel i räkningen. Säg till ordföranden, och spara listan.',
    unlisted:
      'Omröstningen har ingen lista över röstsedlar och slutade alltså utan resultat. Om ett resultat har meddelats, säg till ordföranden.',
    unread: 'Sidan kunde inte läsa röstsedlarna för att räkna dem.',
    list: 'Alla röstsedlar',
    proof: 'Det som bevisar det',
    open: 'Öppna urnan …',
    openAsk: 'Öppna urnan?',
    openMore: 'Inga fler röstsedlar delas ut. Den som inte har någon röstar inte.',
    openYes: 'Öppna urnan',
    fit: 'Inte för val som en lag har regler för, och inte där någon kan tvingas rösta under uppsikt. Det krävs minst 5 röstande och 2 minuter. Om den som driver servern, eller dennes chef, kandiderar och förtroende saknas bör omröstningen hållas på annat sätt.',
    limits: [
      'Ingen lista säger vem som röstade vad: varken protokollet eller databasen, vem som än läser dem senare.',
      'Den som driver servern skulle ändå kunna ta reda på det under omröstningen, genom att ändra servern eller sidan, eller se vem som sänder när.',
      'Den som driver servern skulle också kunna lägga till röstsedlar eller räkna före slutet. Rösträknare skyddar mot det första om de också skriver under röstsedlarna, och mot det andra om de förseglar urnan.',
      'Om den som driver servern, eller dennes chef, kandiderar och förtroende saknas bör omröstningen hållas på annat sätt.',
      'Den som tittar över din axel ser vad du väljer, och om alla röstar lika vet alla det.',
      'Behåll din röstsedels kod för dig själv till slutet: den visar hur du har röstat.',
    ],
    seal: sealTexts.sv,
    failures: {
      closed: 'Din röstsedel nådde inte urnan i tid.',
      refused: 'Urnan tog inte emot din röstsedel. Säg till ordföranden.',
      unsealed:
        'Sidan fick nycklar som protokollet inte nämner. Den lämnar inget, och din röstsedel gäller fortfarande. Säg till ordföranden.',
      unsigned: 'Underskriften på din röstsedel är fel. Säg till ordföranden.',
      unstamped: 'Urnans kvitto är fel. Säg till ordföranden.',
    },
    recounted: (n, all) =>
      (
        [
          'Sidan har själv räknat alla # röstsedlar, till samma sak.',
          'Din röstsedel är en av de # räknade; sidan har räknat till samma sak.',
        ][n] ?? 'Dina röstsedlar är bland de # räknade; sidan har räknat till samma sak.'
      ).replace('#', number(all)),
    papers: (n, all) => `${number(n)} av ${number(all)} har en röstsedel.`,
    without: (n) => plural(n, 'Utan röstsedel än:', '# har ingen än:'),
  },
}
