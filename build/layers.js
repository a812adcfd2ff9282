// Which code may import which. The rules in lint-imports.js enforce these tables. Paths are below src/.

const doors = ['association', 'chat', 'document', 'meeting', 'presence', 'topic']

/**
 * The entries of each folder in rows, from the top. Code imports only from rows below its own, so no circle can form.
 * Types may come from any row. An entry that is in no row is an error.
 */
export const layers = {
  '': [
    ['main.ts'],
    ['server'],
    ['app.ts'],
    ['doors.ts', 'door-commands.ts', 'page'],
    ['association'],
    doors.filter((door) => door !== 'association'),
    ['acme', 'secretariat'],
    ['access'],
    ['activity', 'hub'],
    ['belenios', 'config', 'db', 'workbook'],
    ['edge'],
    ['counting', 'texts'],
  ],
  'association/': [
    ['door.ts', 'door-commands.ts'],
    ['serve.ts'],
    ['api', 'schema.ts'],
    ['home', 'import-command', 'member-commands.ts'],
    ['desk-passes.ts', 'guests.ts', 'meeting-commands.ts', 'table-meeting.ts'],
    ['open-items.ts'],
    ['approvals.ts', 'erase.ts', 'hand-over.ts'],
    ['webhooks'],
    ['mail'],
    ['invitations', 'copy-vote.ts'],
    ['access-commands.ts', 'token-commands.ts', 'meetings.ts', 'meeting-stamp.ts'],
    ['members', 'init.ts', 'long-votes.ts'],
    ['sign-in'],
    ['roll.ts'],
    ['activity', 'decisions.ts', 'precedents.ts', 'published.ts', 'link-log.ts', 'own-command.ts'],
    ['fields.ts', 'legal.ts', 'member-sql.ts', 'organisers.ts', 'outlines.ts', 'settings.ts'],
    ['list', 'search.ts', 'tokens'],
    ['data.ts', 'events.ts', 'flags.ts', 'refusal.ts', 'with-links.ts'],
    ['provider-flags.ts', 'webhook-flags.ts'],
  ],
  'edge/': [
    ['handles'],
    ['metrics', 'sockets', 'tokens'],
    ['http'],
    ['branding'],
    ['files'],
    ['html', 'log', 'network', 'process', 'text', 'threads'],
  ],
  'meeting/': [
    ['api.ts', 'door.ts', 'door-commands.ts'],
    ['serve.ts'],
    ['hub.ts', 'routes.ts', 'schema.ts'],
    ['poller.ts', 'flags.ts', 'events.ts', 'thread.ts'],
    ['http', 'cli'],
    ['live'],
    ['documents'],
    ['long'],
    ['store'],
    ['commands'],
    ['assembly'],
    ['minutes'],
    ['parts'],
    ['preparation'],
    ['incidents'],
    ['voting'],
    ['model'],
  ],
  'meeting/documents/': [
    ['minutes-files.ts'],
    ['announcement.ts', 'ballot-paper.ts', 'decision-list.ts', 'edit', 'erasure.ts', 'word'],
    ['ranked-result.ts', 'result-figures.ts', 'short'],
    ['voided.ts'],
    ['decision'],
    ['guide', 'minutes'],
    ['warnings'],
    ['record'],
  ],
  'meeting/parts/': [
    ['sittings'],
    ['booth', 'declared', 'floor', 'link-log', 'timed-notes', 'visitors'],
    ['agenda', 'hall'],
    ['ballot', 'details', 'displaced', 'guests', 'lobby', 'office', 'shares'],
  ],
  'page/client/': [
    // The pages share one row, so none imports another.
    'booth chat check long-vote meeting organise presence screen sketch status teller topics'.split(' '),
    ['forms'],
    ['proceedings'],
    ['ballot'],
    ['ballot-box', 'live'],
    ['kit', 'css.d.ts'],
  ],
}

const shared = ['{access,activity,hub,db,edge,texts}/**', 'config/flag.ts']
const ofAssociations = ['{secretariat,counting,belenios,workbook}/**']
const alsoAllowed = {
  association: [...ofAssociations, 'meeting/api.ts'],
  meeting: ofAssociations,
  // The types of what a mail tells. The order of the layers keeps out their code.
  secretariat: ['meeting/{incidents/kinds,long/participation/comment-queries,voting/reason-words}.ts'],
}

/**
 * All that `files` may import of Plenum's own code, types included. Of `types` they may import nothing else.
 * Every entry that matches a file applies to it.
 * In a pattern, `*` stands for a part of a name, `**` for any path, and `{a,b}` for either.
 */
export const boundaries = [
  ...doors.map((door) => ({
    files: `${door}/**`,
    allowed: [`${door}/**`, ...shared, ...(alsoAllowed[door] ?? [])],
    reason:
      'A door imports the shared folders, never another door or the app. The association may import meeting/api.ts.',
  })),
  ...['access', 'acme', 'activity', 'config', 'db', 'edge', 'hub', 'secretariat', 'texts', 'workbook'].map(
    (folder) => ({
      files: `${folder}/**`,
      allowed: [`${folder}/**`, ...shared, ...(alsoAllowed[folder] ?? [])],
      reason: 'A shared folder knows neither a door nor the app.',
    }),
  ),
  {
    files: 'belenios/**',
    allowed: ['belenios/**', 'edge/text/json.ts', 'edge/tokens/typed-code.ts'],
    reason: "Commands and pages both check Belenios' format, so it knows nothing of meetings.",
  },
  {
    files: 'counting/**',
    allowed: ['counting/**'],
    reason: 'Counting is arithmetic for the server, pages and commands, and imports nothing of Plenum.',
  },
  {
    files: '{main.ts,app.ts,server/**}',
    allowed: ['*.ts', 'page/*.ts', '{server,acme,config}/**', ...shared],
    reason: 'Only doors.ts and door-commands.ts know which doors there are.',
  },
  {
    files: 'page/*.ts',
    allowed: ['page/*.ts', '{edge,texts}/**'],
    reason: 'Pages are served without a door, a database or the app. Their browser code is built separately.',
  },
  {
    files: 'page/client/**',
    allowed: [
      'page/client/**',
      'texts/{en/*.json,languages.ts,texts.ts,zone-name.ts}',
      'association/{data.ts,*/data.ts,list/*}',
      'association/members/{match,seat-data,succession,words}.ts',
      'belenios/{fault,is-archive,make-ballot,teller,teller-code,trustees,verify}.ts',
      'belenios/signed/{statements,teller,weights}.ts',
      'counting/{decimal,error-cells,majority,shares}.ts',
      'edge/{files/json-file,files/text-file,text/links,text/search-text,text/shortened,tokens/typed-code}.ts',
      'hub/{base-stamps,controls}.ts',
      'meeting/{assembly,long}/{data,presets}.ts',
      'meeting/documents/{decision/outcome-word,minutes/no-quorum,minutes/restated,minutes/verdict,record/line-words,warnings/stopped-figures}.ts',
      'meeting/long/secret/{data,outcome,questions}.ts',
      'meeting/minutes/{announced-words,canonical,check-file,facts,hashes,words}.ts',
      'meeting/model/{arriving,last-name,line-codes,refusal-codes,secret}.ts',
      'meeting/parts/{agenda,details,floor,hall,office,sittings,timed-notes,visitors}/data.ts',
      'meeting/parts/agenda/still-open.ts',
      'meeting/parts/agenda/invitation/*',
      'meeting/parts/agenda/{item-stamp,joint-words,offices,on-ballot,tree}.ts',
      'meeting/parts/agenda/standing/{adopting,amended,change,comparison,data,edits,numbers,paragraphs,passages}.ts',
      'meeting/parts/agenda/standing/{names,placing,relations,remembered,same-paragraph,since}.ts',
      'meeting/parts/agenda/standing/{titles,unpacked,wording,work-in}.ts',
      'meeting/voting/{ancestors,chosen-terms,draft-terms,item-terms,usual-ballot}.ts',
      'meeting/parts/ballot/{blind,check,published,root,sealed,texts}.ts',
      'meeting/voting/{data,declaration,marks,needed,parts,ranked-count,ranks,reasons,repeat,verdict}.ts',
      'meeting/voting/{answer-roles,item-kinds,motion-majorities,reason-words,seats,uncontested,usual-rules,words}.ts',
      'meeting/incidents/{kinds,words}.ts',
      'meeting/voting/{phase-kinds,proxy-limits,term-kinds,term-words}.ts',
      'meeting/long/participation/nomination-words.ts',
      'association/meeting-stamp.ts',
      'meeting/long/plan-stamp.ts',
      'secretariat/{count-view,group-data,last-moment,mail-address,organiser-id,result-data}.ts',
    ],
    types: ['association/api/table.ts', 'meeting/http/table.ts', 'meeting/parts/agenda/types.ts'],
    reason: "Browser code imports only those of the server's files that build/layers.js lists.",
  },
  {
    files: 'meeting/model/*',
    allowed: [
      'meeting/model/*',
      'meeting/{incidents/kinds,voting/asked}.ts',
      'meeting/**/{data,types}.ts',
      'meeting/assembly/{rules,terms}.ts',
      'hub/{base-stamps,json,rejection,telling,text}.ts',
      'edge/{text/*,http/origin.ts}',
    ],
    reason: 'The model imports nothing that decides, only the types of the parts, of rules and of terms.',
  },
  {
    files: 'meeting/{minutes,parts/*}/types.ts',
    allowed: ['./{data,facts,protocol}.ts', 'meeting/{model/member,voting/data}.ts', 'hub/telling.ts'],
    reason: "The model imports a part's types, so they import nothing that knows the view.",
  },
]
