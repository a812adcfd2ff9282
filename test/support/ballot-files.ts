// Made-up files in the forms of other tools. In each, Ada is the voters' choice.

const times = (count: number, line: string): string => `${line}\n`.repeat(count)
const three = (head: string, row: (order: string[], n: number) => string): string =>
  [head, ...['Ada Bo Cy', 'Bo Cy Ada', 'Ada Cy Bo'].map((order, n) => row(order.split(' '), n + 1))].join(
    '\n',
  )
const ranks = (order: string[]): number[] => ['Ada', 'Bo', 'Cy'].map((name) => order.indexOf(name) + 1)
const points = (order: string[]): number[] => ranks(order).map((rank) => 4 - rank)
const spelled = (name: string): string =>
  `First,Second\n${times(2, `Ada Berg,\n${name},`)}${times(3, 'Bo Li,')}`
const day = '2027-03-14 19:01:02'
const lime = three(
  'id,submitdate,lastpage,startlanguage,seed,Q1[1],Q1[2],Q1[3]',
  (order, n) => `${n},${day},1,en,9${n}7,${order.join()}`,
)

export const counted: Record<string, string> = {
  google: three(
    'Timestamp,Username,Chair [Ada],Chair [Bo],Chair [Cy]',
    (order, n) => `${day},v${n}@x.org,${ranks(order).join()}`,
  ),
  microsoft: three(
    'ID,Start time,Email,Name,Rank your top 3 choices',
    (order, n) => `${n},${day},anonymous,,${order.join(';')};`,
  ),
  limeSurvey: lime,
  rcTab: three(
    'Contest Id,RCTab CVR Id,Tabulator Id,Batch Id,Precinct,Rank 1,Rank 2,Rank 3',
    (order, n) => `1,c${n},2,1,4,${order.join()}`,
  ),
  civs: 'Ada,Bo,Cy\n1,3,3\n1,2,No opinion\n3,1,3',
  opaVote: '3 1\n2 1 2 0\n1 2 - 3 0\n0\n"Ada"\n"Bo"\n"Cy"\n"Chair"',
  prefLib: '# ALTERNATIVE NAME 1: Ada\n# ALTERNATIVE NAME 2: Bo\n5: 1,2\n2: 2,1',
  skipped: `rank1,rank2\n${times(3, 'skipped,Ada')}${times(2, 'Bo,undervote')}`,
  overvote: `rank1,rank2\n${times(3, 'overvote,Bo')}${times(2, 'Ada,Bo')}`,
  noHeading: 'Ada>Bo>Cy\nBo>Ada>Cy\nAda>Cy>Bo',
  singleNamesFirst: 'Ada\nAda\nBo,Ada\nBo,Ada\nAda,Bo',
  harmlessRepeat: 'Email,Ada,Bo\na@x.org,1,2\nb@x.org,1,2\nb@x.org,1,2\nc@x.org,2,1',
  harmlessWord: 'First,Second\nAda,None\nAda,Bo\nBo,None',
  zeroForNone: 'Ada,Bo,Cy\n1,0,0\n1,2,3\n2,1,0',
  namesakes: 'First,Second\nAda,Ada (2)\nAda,Bo\nAda (2),Ada',
  ranksOfStars: three('Our star [Ada],Our star [Bo],Our star [Cy]', (order) =>
    ranks(order)
      .map((rank) => `Rank ${rank}`)
      .join(),
  ),
}

export const refused: [string, RegExp][] = [
  ['# Chair\n=A:[Ada]\n5:A>Bo\n1:Bo>A\n1:Bo', /ABIF/],
  ['5:Ada/5,Bo/1\n1:Bo/2,Ada/1\n1:Bo/2,Ada/1', /ABIF/],
  ['Ranking\n5:Ada>Bo\n1:Bo>Ada\n1:Bo>Ada', /ABIF/],
  ['Ranking\n5:Ada>Cy\n1:Bo>Cy\n1:Bo>Cy', /ABIF/],
  ['5 Ada>Bo>Cy\n1 Bo>Ada>Cy\n1 Bo>Cy>Ada', /more than a name/],
  ['Ada>Bo>Cy * 5\nBo>Ada>Cy\nBo>Cy>Ada', /more than a name/],
  ['5:Ada>Bo\nBo>Ada\nBo', /row of headings/],
  ['#/Candidates: Ada ; Bo\nAda > Bo ^5\nBo > Ada', /Condorcet/],
  ['Ranking\nAda=Bo>Cy\nAda=Bo>Cy\nAda>Cy', /"Ada=Bo"/],
  [`Rank 1,Rank 2\n${times(2, '"Ada\nBo",Cy')}Ada,Bo`, /more than a name/],
  ['Rank 1,Rank 2\nBo;Ada,Cy\nBo;Ada,Cy\nAda,Bo', /ticked boxes/],
  [`Option 1-->: Ada\nV: 12-\tann\t${'a1'.repeat(16)}`, /Debian/],
  ['poll\nid,title\n1,Chair\npoll_options\nid,name\n1,Ada\nvotes\nid,Ada,Bo\n1,2,1', /Loomio/],
  [`Respondent ID,Start Date,Rank them,\n,,Ada,Bo\n11,${day},1,2`, /SurveyMonkey/],
  ['[{"vote": {"answers": []}}]', /JSON/],
  [',Ada,Bo,\n"Ann","Yes","No",\n"Ben","Yes","Yes",\n"Cat","No","No",', /not a rank/],
  [',Ada Berg,Bo Berg,\nAnn,Oui,Non,\nBen,Oui,Oui,\nCat,Oui,Non,', /may be no candidate/],
  ['Rate Ada,Rate Bo,Rate Cy\nGood,Poor,Good\nGood,Good,Poor', /rating/],
  [`Val 1,Val 2\n${times(3, 'Tyhjä,Tyhjä')}${times(2, 'Ada,Bo')}`, /"Tyhjä" may be no candidate/],
  [`First,Second\n${times(3, '(blank),')}${times(2, 'Ada,Bo')}`, /may be no candidate/],
  [three('Ada (points),Bo (points),Cy (points)', (order) => points(order).join()), /may be points/],
  [three('Chair (3 = best)\nAda,Bo,Cy', (order) => points(order).join()), /may be points/],
  [
    three('Ada,Bo,Cy', (order) =>
      points(order)
        .map((one) => `${one} stars`)
        .join(),
    ),
    /may be points/,
  ],
  ['Ada,Bo,Cy,Di,Ev\n5,1,0,0,3\n5,1,2,0,0\n4,5,0,0,1', /may be points/],
  ['Ada,Bo,Cy,Di,Ev\n5,2,3,4,3\n5,2,2,4,3\n4,5,3,2,1', /may be points/],
  ['Ada,Bo,Cy\n0,1,2\n0,1,2\n1,0,2', /most papers have a 0/],
  ['Ada,Bo,Cy\n0,1,\n0,,\n0,,\n1,0,2\n0,1,2', /most papers have a 0/],
  ['Q [Ada],Q [Bo],Q [Cy],Q [Di]\n1,1,,\n1,,1,\n1,,,1\n,1,,', /ticks/],
  ...['A. Berg', 'AB', 'A.B.', 'Ada B'].map((name): [string, RegExp] => [spelled(name), /may be one person/]),
  [`Email,Ada,Bo\na@x.org,1,2\nb@x.org,1,2\nC@x.org,2,1\n${times(2, 'c@x.org,2,1')}`, /line 5 .*one voter/],
  [`Voter ID,Ada,Bo\n7,2,1\n7,2,1\n8,1,2\n9,2,1\n7,1,2`, /line 2 .*one voter/],
  [`${lime}\n4,,1,en,5,Bo,,\n5,,1,en,6,Bo,,`, /line 5 may be no valid paper/],
  ['Ballots,First,Second\n5,Ada,Bo\n1,Bo,Ada\n,Bo,', /"Ballots" may hold weights/],
  ['Ada,Bo,n\n1,2,3\n2,1,1\n2,1,1', /"n" may hold weights/],
  ['5,Ada>Bo\n1,Bo>Ada\n1,Bo>Ada\n1,Ada', /row of headings/],
  ['Chair\nNorth,Ada,Bo\nNorth,Bo,Ada\nSouth,Ada,Bo', /row of headings/],
  ['Name,V1,V2,V3\nAda,1,1,2\nBo,2,3,1\nCy,3,2,3', /each paper a row/],
  ['Candidate,Round 1,Round 2\nAda,2,2\nBo,1,1', /not the papers/],
  ['Rank 1,Rank 2,Rank 3\n2,3,1\n2,1,3\n2,3,1', /both the headings and the cells/],
  ['Last choice,Top choice\nBo,Ada\nBo,Ada\nAda,Bo', /place of "Last choice"/],
  ['Second choice,Top choice\nBo,Ada\nBo,Ada\nAda,Bo', /place of "Second choice"/],
]
