import { speak } from '../../../kit/language.ts'
import { sealTexts } from './sealed.ts'
import type { AssemblyTexts } from './en.ts'

const { number, percent, plural, list } = speak('de')

const parts: Record<string, string> = {
  '1/2': 'die Hälfte',
  '1/3': 'ein Drittel',
  '2/3': 'zwei Drittel',
  '1/4': 'ein Viertel',
  '3/4': 'drei Viertel',
}

export const de: AssemblyTexts = {
  number,
  percent,
  list,
  share: ([n, d], atLeast) =>
    `${atLeast ? 'mindestens' : 'mehr als'} ${parts[`${n}/${d}`] ?? (d === 100 ? `${n} %` : `${n}/${d}`)}`,
  ofBase: {
    votes: 'aller Stimmen',
    decided: 'der Ja- und Nein-Stimmen',
    cast: 'aller Stimmen samt Enthaltungen',
    present: 'aller Anwesenden und Vertretenen',
    entitled: 'aller stimmberechtigten Mitglieder',
  },
  base: {
    votes: 'Stimmen',
    decided: 'Ja- und Nein-Stimmen',
    cast: 'Stimmen samt Enthaltungen',
    present: 'Anwesenden und Vertretenen',
    entitled: 'stimmberechtigten Mitgliedern',
  },

  quorum: 'Beschlussfähigkeit',
  hereAlone: (n, all) => `${number(n)} von ${number(all)} anwesend`,
  here: (n, all) => `${number(n)} von ${number(all)} anwesend oder vertreten`,
  needed: (n) => `${number(n)} nötig`,
  reached: 'beschlussfähig',
  notReached: 'noch nicht beschlussfähig',
  noneNeeded: 'immer beschlussfähig',
  tellReached: (n, all) =>
    `Die Versammlung ist jetzt beschlussfähig: ${number(n)} von ${number(all)} sind anwesend oder vertreten.`,
  tellLost: (n, needed) =>
    `Die Versammlung ist nicht mehr beschlussfähig: ${number(n)} sind anwesend oder vertreten, ${number(needed)} sind nötig.`,

  numbered: (n) => `Frage ${number(n)}`,
  asked: 'bitte abstimmen',
  done: 'Sie haben abgestimmt',
  notAsked: 'Sie stimmen hier nicht mit ab',
  needs: (answer, share) => `„${answer}“ braucht ${share}.`,
  besides: (share) => `Nötig sind außerdem ${share}.`,
  mostWins: 'Die Antwort mit den meisten Stimmen gewinnt.',
  oneNeeds: (share) => `Eine Antwort braucht ${share}.`,
  ties: {
    chair: 'Bei Gleichstand entscheidet die Leitung.',
    lot: 'Bei Gleichstand entscheidet das Los.',
    fails: '',
  },
  modes: {
    named: 'Name und Antwort stehen im Protokoll.',
    hidden:
      'Vor dem Ende sieht niemand die Stimmen; danach sehen alle, wer wie gestimmt hat. Wer den Server betreibt, kann sie jederzeit sehen.',
    secret: 'Keine Liste sagt, wer wie gestimmt hat.',
  },
  forYou: 'Für Sie selbst',
  forOther: (name) => `Für ${name}`,
  forAll: 'Für alle:',
  sameForAll: 'Dasselbe für alle',
  takenBy: 'Diese Stimme hat schon jemand anderes abgegeben.',
  castVotes: (n) => plural(n, 'Stimme abgeben', '# Stimmen abgeben'),
  changeVotes: (n) => plural(n, 'Stimme ändern', '# Stimmen ändern'),
  stored: (answers) =>
    `Gespeichert: ${list(answers.map((answer) => `„${answer}“`))}. Solange die Abstimmung läuft, können Sie das ändern.`,
  goneUnvoted: (n) => `Nicht mehr da, ohne abgestimmt zu haben: ${number(n)}`,
  waitsForLost:
    'Die Abstimmung wartet auf Mitglieder, deren Verbindung abgerissen ist, bis die Zeit um ist oder Sie sie beenden.',
  votedSoFar: (n, all) => `${number(n)} von ${number(all)} haben abgestimmt.`,

  carried: 'Angenommen',
  notCarried: 'Nicht angenommen',
  tied: 'Stimmengleichheit',
  sum: (votes, of, base, part) => `${number(votes)} von ${number(of)} ${base} (${part})`,
  andOfAll: (n) => `und ${number(n)} von allen stimmberechtigten Mitgliedern`,
  wereNeeded: (n) => plural(n, '# war nötig', '# waren nötig'),
  nobodyVoted: 'niemand hat mit Ja oder Nein gestimmt',
  equal: (n) => `${number(n)} Ja und ${number(n)} Nein`,
  decides: { chair: 'Die Leitung entscheidet.', lot: 'Das Los entscheidet.', fails: '' },
  decidedBy: (name, answer) => `${name} hat bei Gleichstand entschieden: ${answer}.`,
  drawn: (answer) => `Das Los hat bei Gleichstand entschieden: ${answer}.`,
  wins: (answer) => `„${answer}“ gewinnt`,
  noWinner: 'Keine Antwort hat die Mehrheit',
  leads: (answers, sum) => `Die meisten Stimmen für ${list(answers.map((answer) => `„${answer}“`))}: ${sum}`,
  answers: (answer, votes) => `${answer} ${number(votes)}`,
  turnout: (n, all) => `${number(n)} von ${number(all)} haben abgestimmt.`,
  blank: (n) => plural(n, 'Ein Stimmzettel war leer.', '# Stimmzettel waren leer.'),

  proxies: 'Vollmachten',
  giveIt: 'Jemanden für Sie abstimmen lassen',
  giveMore: 'Die Person stimmt für Sie ab, wenn Sie nicht da sind. Sie können das zurücknehmen.',
  giveTo: 'Wer Sie vertritt',
  give: 'Vollmacht geben',
  takeBack: 'Zurücknehmen',
  yours: (name) => `${name} stimmt für Sie ab, wenn Sie nicht da sind.`,
  youHold: 'Sie stimmen ab für:',
  counts: 'zählt jetzt',
  rests: 'ruht, solange die Person da ist',

  rules: 'Regeln',
  noRules:
    'Beschlussfähigkeit, Mehrheiten und Vollmachten werden noch nicht gezählt. Wählen Sie die Regeln Ihres Vereins:',
  useRules: 'Diese Regeln verwenden …',
  changeRules: 'Regeln ändern',
  ask: {
    rules: 'Diese Regeln verwenden?',
    rulesMore:
      'Alle erfahren es. Bis zur Eröffnung können Sie die Regeln ändern, aber nicht wieder ganz abschaffen.',
    rulesYes: 'Verwenden',
    anyway: 'Ohne Beschlussfähigkeit beginnen?',
    anywayMore: (n, needed) =>
      `${number(n)} sind anwesend oder vertreten, ${number(needed)} sind nötig. Das Protokoll vermerkt, dass Sie trotzdem abstimmen ließen. Der Beschluss kann angefochten werden.`,
    anywayYes: 'Trotzdem beginnen',
    end: 'Abstimmung jetzt beenden?',
    endMore: (n) =>
      n === 0
        ? 'Sie wird gezählt, wie sie steht. Es fehlt keine Stimme.'
        : plural(
            n,
            'Sie wird gezählt, wie sie steht. Eine Stimme fehlt noch.',
            'Sie wird gezählt, wie sie steht. # Stimmen fehlen noch.',
          ),
    endYes: 'Beenden und zählen',
    tie: (answer) => `Gleichstand mit „${answer}“ entscheiden?`,
    tieMore: 'Es steht mit Ihrem Namen im Protokoll und lässt sich nicht ändern.',
    tieYes: 'Entscheiden',
    strike: (name) => `${name} aus dem Stimmverzeichnis streichen?`,
    add: (name) => `${name} in das Stimmverzeichnis aufnehmen?`,
    rollMore: (reason) => `Das Protokoll vermerkt es mit Ihrem Namen und dem Grund: ${reason}`,
    rollYes: 'Verzeichnis ändern',
    endProxy: (principal) => `Vollmacht von ${principal} beenden?`,
    endProxyMore: (holder) =>
      `${holder} stimmt dann nicht mehr für die Person ab. Das Protokoll vermerkt es. Eine neue Vollmacht kann eingetragen werden.`,
    endProxyYes: 'Vollmacht beenden',
  },
  presets: {
    pgeu: 'PostgreSQL Europe',
    de: 'Deutschland: üblich im Verein',
    fr: 'Frankreich: üblich in einer association 1901',
    sv: 'Schweden: üblich in einer ideell förening',
    own: 'Eigene',
  },
  explain: {
    atLeast: (n) => `mindestens ${number(n)}`,
    butSomeQuorum: 'Für manche Fragen ist dennoch eine Mindestanwesenheit nötig.',
    quorum: (share, opening) =>
      `${share} der Mitglieder müssen ${opening ? 'bei der Eröffnung' : 'bei jeder Abstimmung'} anwesend oder vertreten sein.`,
    noQuorum: 'Wer kommt, kann beschließen.',
    secondCall: 'Dies ist die zweite Einberufung: Sie ist immer beschlussfähig.',
    proxies: (n) =>
      n === null
        ? 'Ein Mitglied darf für beliebig viele andere abstimmen.'
        : plural(
            n,
            'Ein Mitglied darf für ein anderes abstimmen.',
            'Ein Mitglied darf für # andere abstimmen.',
          ),
    noProxies: 'Niemand stimmt für andere ab.',
    ordinary: (share) => `Ein Beschluss braucht ${share}.`,
    latecomers: 'Wer später kommt, darf abstimmen.',
    noLatecomers: 'Wer nach dem Beginn einer Abstimmung kommt, stimmt dort nicht mit ab.',
    secretVotes: 'Über eine Frage kann geheim abgestimmt werden.',
  },
  own: {
    asFraction: 'Als Bruch, etwa ein Drittel',
    part: 'Nötige Anwesenheit: so viele Mitglieder',
    whole: 'von je',
    wholeMore: 'ein Drittel ist 1 von 3',
    persons: 'Nötige Anwesenheit, als Zahl der Mitglieder',
    named: (name) => `„${name}“ braucht`,
    tie: 'Bei Gleichstand',
    ties: { fails: 'ist der Antrag abgelehnt', chair: 'entscheidet die Leitung', lot: 'entscheidet das Los' },
    secretVotes: 'Geheime Abstimmungen zulassen',
    quorum: 'Nötige Anwesenheit, in Prozent der Mitglieder',
    quorumMore: '0: keine',
    at: 'Nötig ist sie',
    opening: 'bei der Eröffnung',
    vote: 'bei jeder Abstimmung',
    ordinary: 'Ein gewöhnlicher Beschluss braucht',
    statutes: 'Eine Satzungsänderung braucht',
    secondCall: 'Dies ist die zweite Einberufung',
    firstCallDate: 'Tag der ersten Versammlung',
    untimely: (n, min, max) =>
      `Tage seit der ersten Versammlung: ${n}. Die Regeln verlangen ${min} bis ${max}: Beschlüsse können angefochten werden.`,
    perHolder: 'Vollmachten, die ein Mitglied haben darf',
    perHolderMore: '0: keine',
    latecomers: 'Wer später kommt, darf abstimmen',
  },

  roll: 'Stimmverzeichnis',
  rollForecast: 'Es steht fest, sobald die Versammlung eröffnet ist. So wäre es jetzt.',
  rollFixed: (n) => plural(n, 'Ein Mitglied ist stimmberechtigt.', '# Mitglieder sind stimmberechtigt.'),
  hereAndFor: (present, represented) => `${number(present)} anwesend, ${number(represented)} vertreten.`,
  lobby: {
    title: 'Vor der Tür',
    admit: 'Einlassen',
    later: 'Später',
    notOnRoll: '(nicht stimmberechtigt)',
    more: (n) => plural(n, 'Noch eine Person steht vor der Tür', 'Noch # stehen vor der Tür'),
  },
  whoIsMissing: 'Wer fehlt?',
  missing: (n) => plural(n, 'Es fehlt:', 'Es fehlen #:'),
  nobodyMissing: 'Niemand fehlt.',
  writeCount: 'Zahlen ins Protokoll',
  changeRoll: 'Stimmverzeichnis ändern',
  person: 'Mitglied',
  choosePerson: 'Mitglied wählen',
  namesFit: (n) => (n === 0 ? 'Kein Name passt.' : plural(n, 'Ein Name passt.', '# Namen passen.')),
  reason: 'Grund',
  addToRoll: 'Aufnehmen …',
  strikeFromRoll: 'Streichen …',

  noProxies: 'Niemand hat eine Vollmacht gegeben.',
  votesFor: (holder, principal) => `${holder} stimmt für ${principal} ab`,
  endProxy: (principal) => `Vollmacht von ${principal} beenden …`,
  paperProxy: 'Vollmacht auf Papier eintragen',
  principal: 'Wer vertreten wird',
  holder: 'Wer vertritt',
  note: 'Was Ihnen vorliegt (Brief vom 3. März)',
  recordProxy: 'Vollmacht eintragen',

  kind: 'Worum es geht',
  kinds: {
    motion: 'Ein Antrag',
    choice: 'Eine Auswahl',
    election: 'Eine Wahl von Personen',
    plain: 'Eine Umfrage',
  },
  kindsMore: {
    motion: 'Die erste Antwort ist das Ja, die zweite das Nein, jede weitere eine Enthaltung.',
    choice: 'Eine der Antworten gewinnt.',
    election: 'Auf einem Stimmzettel werden Namen angekreuzt.',
    plain: 'Sie hat nur Zahlen und entscheidet nichts.',
  },
  majority: 'Was er braucht',
  most: 'die meisten Stimmen',
  majorityNames: {
    ordinary: 'gewöhnlich',
    statutes: 'Satzungsänderung',
    dissolution: 'Auflösung',
    purpose: 'Änderung des Zwecks',
    persons: 'eine Person',
  },
  mode: 'Wer die Stimmen sieht',
  modeNames: { named: 'Alle, sofort', hidden: 'Alle, nach dem Ende', secret: 'Niemand' },
  barred: 'Wer nicht mit abstimmen darf',
  barredMore: 'Wen die Frage selbst betrifft, wenn Ihre Regeln es so wollen.',
  admit: (name) => `${name} mit abstimmen lassen`,
  extend: (n) => plural(n, '# Minute mehr', '# Minuten mehr'),
  endIt: 'Beenden und zählen …',
  decideTie: 'Nach Ihren Regeln entscheidet die Leitung:',
  typeLot: 'Losen Sie vor aller Augen, und sagen Sie hier, was gezogen wurde:',
  runOffOf: (question) => `Stichwahl: ${question}`,
  review: {
    title: 'So zur Abstimmung stellen?',
    belongsTo: (item) => `Zum Punkt „${item}“`,
    time: 'Zeit zum Abstimmen',
    modes: {
      named: 'Offene Abstimmung, sofort sichtbar.',
      hidden: 'Offene Abstimmung, nach dem Ende sichtbar.',
      secret: 'Geheime Abstimmung.',
    },
    sealed: 'Die Zählkommission versiegelt die Urne.',
    signed: 'Die Zählkommission versiegelt die Urne und signiert die Stimmzettel.',
    barred: (names) => `Ohne Stimmrecht: ${list(names)}.`,
    silent: (n) =>
      `${plural(n, 'Eine vorgeschlagene Person hat nicht geantwortet und stünde', '# Vorgeschlagene haben nicht geantwortet und stünden')} nicht auf dem Stimmzettel. Warten Sie, vermerken Sie die Zusage, oder fahren Sie ohne sie fort.`,
    unopposed:
      'Zu jedem Namen nach Ja oder Nein fragen. Es gibt nicht mehr Namen als Plätze: Sonst kann niemand Nein sagen.',
  },

  seal: {
    computed: {
      busy: 'Diese Seite rechnet sie nach …',
      same: (lines: number) =>
        `Diese Seite hat sie nachgerechnet. Das Protokoll enthält die Zeilen, die diese Seite erhalten hat (${lines}).`,
      other:
        'Das ist nicht die Prüfsumme dessen, was diese Seite erhalten hat. Sagen Sie es der Leitung, und speichern Sie die Diskussion.',
      unknown: 'Das ist die Angabe des Servers: Diese Seite konnte sie bisher nicht nachrechnen.',
      check: 'Nachrechnen',
    },
    title: 'Prüfsumme des Protokolls:',
    more: 'Heben Sie sie auf: Mit ihr lässt sich später prüfen, ob das Protokoll das dieses Abends ist.',
    minutes: 'Beschlussprotokoll',
  },
  secret: {
    phases: {
      papers: 'Stimmzettel werden ausgegeben',
      urn: 'die Urne ist offen',
      closed: 'die Urne wird geöffnet',
    },
    what: 'Was „geheim“ hier heißt',
    stay: 'Bleiben Sie bis zur Stimmabgabe bei diesem Gerät und Fenster: Ihr Stimmzettel liegt nur hier. Ein privates Fenster vergisst ihn beim Schließen.',
    storesNothing:
      'Dieses Fenster merkt sich nichts. Wenn Sie es schließen oder neu laden, ist Ihr Stimmzettel verloren, und einen zweiten gibt es nicht.',
    drawAnyway: 'Den Stimmzettel trotzdem hier holen',
    drawing: 'Ihr Stimmzettel wird vorbereitet …',
    ready: 'Ihr Stimmzettel ist bereit. Sie können abstimmen, sobald die Urne offen ist.',
    withProxy: (name) =>
      `${name} hat mit Ihrer Vollmacht Ihren Stimmzettel geholt und stimmt bei dieser Frage für Sie ab. Haben Sie keine Vollmacht gegeben, sagen Sie es sofort der Versammlungsleitung.`,
    withOther: (name) => `Den Stimmzettel für diese Stimme hat ${name}.`,
    inYourName:
      'In Ihrem Namen wurde ein Stimmzettel ausgegeben, aber diese Seite hat ihn nicht bekommen. Wenn das weder Sie auf einer anderen Seite oder einem anderen Gerät waren noch Ihre Vertretung, sagen Sie es sofort der Leitung: Jemand anderes könnte damit abstimmen.',
    tooLate: 'Die Stimmzettel waren vorher ausgegeben worden.',
    review: 'Stimme prüfen …',
    ask: 'Das in die Urne werfen?',
    yes: 'In die Urne',
    forGood: 'Danach lässt es sich nicht mehr ändern, wie Papier in einer Urne.',
    keepOpen: 'Lassen Sie diese Seite offen, bis dort „Er ist in der Urne“ steht.',
    sealed:
      'Gewählt. Der Stimmzettel kommt innerhalb einer halben Minute in die Urne, damit niemand an der Zeit erkennt, von wem er ist. Bitte lassen Sie diese Seite so lange offen: Wenn Sie sie schließen oder neu laden, geht er sofort ab, und die Zeit kann Sie verraten.',
    cast: 'Er ist in der Urne.',
    showCode: 'Code des Stimmzettels zeigen',
    code: 'Code:',
    blankPaper: 'Leer',
    wrongKey:
      'Diese Seite hat einen anderen Schlüssel bekommen, als im Protokoll steht. Sie holt keinen Stimmzettel, denn er könnte sich von anderen unterscheiden. Bitte sagen Sie es der Leitung.',
    wrong:
      'Diese Seite hat einen Fehler in der Zählung gefunden. Bitte sagen Sie es der Leitung, und heben Sie die Liste auf.',
    unlisted:
      'Zu dieser Abstimmung gibt es keine Liste der Stimmzettel, sie endete also ohne Ergebnis. Wurde eines verkündet, sagen Sie es der Versammlungsleitung.',
    unread: 'Diese Seite konnte die Stimmzettel nicht lesen, um sie zu zählen.',
    list: 'Alle Stimmzettel',
    proof: 'Was es beweist',
    open: 'Urne öffnen …',
    openAsk: 'Urne öffnen?',
    openMore: 'Dann gibt es keine Stimmzettel mehr. Wer keinen hat, stimmt nicht mit ab.',
    openYes: 'Urne öffnen',
    fit: 'Nicht für Wahlen, die ein Gesetz regelt, und nicht, wo Menschen unter Aufsicht abstimmen müssten. Es braucht mindestens 5 Personen und 2 Minuten. Kandidiert, wer den Server betreibt oder dieser Person vorgesetzt ist, und fehlt das Vertrauen, sollte auf anderem Weg abgestimmt werden.',
    limits: [
      'Keine Liste sagt, wer wie gestimmt hat: weder das Protokoll noch die Datenbank, wer auch immer später hineinsieht.',
      'Wer den Server betreibt, könnte es während der Abstimmung trotzdem herausfinden: indem er den Server oder diese Seite ändert oder beobachtet, wer wann sendet.',
      'Wer den Server betreibt, könnte auch Stimmzettel hinzufügen oder vor dem Ende zählen. Gegen das eine hilft es, wenn die Zählkommission die Stimmzettel mit unterschreibt, gegen das andere, wenn sie die Urne versiegelt.',
      'Kandidiert, wer den Server betreibt oder dieser Person vorgesetzt ist, und fehlt das Vertrauen, sollte auf anderem Weg abgestimmt werden.',
      'Wer Ihnen über die Schulter sieht, sieht Ihre Wahl, und wenn alle gleich stimmen, wissen es alle.',
      'Behalten Sie den Code Ihres Stimmzettels bis zum Ende für sich: Er zeigt, wie Sie gestimmt haben.',
    ],
    seal: sealTexts.de,
    failures: {
      closed: 'Ihr Stimmzettel kam nicht rechtzeitig in die Urne.',
      refused: 'Die Urne hat Ihren Stimmzettel nicht angenommen. Bitte sagen Sie es der Leitung.',
      unsealed:
        'Diese Seite bekam Schlüssel, die das Protokoll nicht nennt. Sie gibt nichts ab, und Ihr Stimmzettel bleibt gültig. Bitte sagen Sie es der Leitung.',
      unsigned: 'Die Unterschrift auf Ihrem Stimmzettel ist falsch. Bitte sagen Sie es der Leitung.',
      unstamped: 'Die Quittung der Urne ist falsch. Bitte sagen Sie es der Leitung.',
    },
    recounted: (n, all) =>
      (
        [
          'Diese Seite hat alle # Stimmzettel selbst gezählt, mit demselben Ergebnis.',
          'Ihr Stimmzettel ist einer der # gezählten; diese Seite hat dasselbe gezählt.',
        ][n] ?? 'Ihre Stimmzettel sind unter den # gezählten; diese Seite hat dasselbe gezählt.'
      ).replace('#', number(all)),
    papers: (n, all) => `${number(n)} von ${number(all)} haben einen Stimmzettel.`,
    without: (n) => plural(n, 'Noch ohne Stimmzettel:', '# haben noch keinen:'),
  },
}
