import type { ISql } from 'postgres'
import { noteDelivery, presentVersion } from '../src/association/invitations/deliveries.ts'
import { createMeeting } from '../src/association/meetings.ts'
import type { Language } from '../src/texts/languages.ts'
import type { SampleItem } from './agenda.ts'
import { inLanguage, type Say } from './language.ts'
import { people } from './people.ts'
import { usualRules } from '../src/meeting/voting/usual-rules.ts'

const rules = {
  ...usualRules,
  quorum: { at: 'opening', need: [1, 2], atLeast: true, represented: true },
  mandates: { ...usualRules.mandates, allowed: true, perHolder: 2 },
  secretVotes: true,
  floor: { mode: 'free', quietFirst: false, seconds: { speak: 120 } },
}

type AssemblyPlan = Readonly<{ title: string; agenda: readonly SampleItem[]; language: Language }>

/** Makes a sample assembly, ready to be opened, and returns its id. `members` has the ids of `people`. */
export async function prepareAssembly(
  tx: ISql,
  members: number[],
  { title, agenda, language }: AssemblyPlan,
): Promise<number> {
  const say: Say = (text) => inLanguage(language, text)
  const known = people.map((person, place) => ({ ...person, user: members[place] ?? 0 }))
  const who = (id: string): { user: number; name: string } => {
    const { user = 0, name = '' } = known.find((one) => one.id === id) ?? {}
    return { user, name }
  }
  const [{ zone, when }] = await tx<[{ zone: string; when: string }]>`
    select zone, to_char(now() at time zone plenum.known_zone(zone), 'YYYY-MM-DD"T"HH24:MI') "when" from plenum.association`
  const chairs = known.filter(({ part }) => part === 'chair').map(({ user }) => user)
  const plan = {
    title: say(title),
    when,
    zone,
    place: say('The boathouse'),
    call: '',
    chairs,
    members,
  }
  const meeting = await createMeeting(tx, plan, null)
  await tx`update plenum.assembly set rules = ${JSON.stringify(rules)}::text::jsonb where meeting_id = ${meeting}`
  await tx`update plenum.details set unseen = '{}' where meeting_id = ${meeting}`

  for (const { user, name, part, holds } of known) {
    if (part === 'secretary')
      await tx`
        insert into plenum.office (meeting_id, member_id, name, role, appointed_by)
        values (${meeting}, ${user}, ${name}, 'secretary', ${chairs[0] ?? 0})`
    if (holds)
      await tx`
        insert into plenum.mandate (meeting_id, principal_id, holder_id, source, granted_by)
        values (${meeting}, ${who(holds).user}, ${user}, 'self', ${who(holds).user})`
  }

  const items = agenda.map(
    ({ kind, title, text, notes = '', mover, draft, barred, standing = [], nominated = [] }, place) => ({
      ...{ id: place + 1, kind, title: say(title), text: say(text), notes: say(notes) },
      mover: mover ? who(mover).name : '',
      draft: draft && {
        ...{ kind, minutes: 120, ...draft, question: say(draft.question) },
        ...(kind === 'election' && { answers: [] }),
        ...(barred && { barred: [who(barred).user] }),
      },
      candidates: [...standing, ...nominated].map((id) => ({ ...who(id), stands: standing.includes(id) })),
    }),
  )
  await tx`
    insert into plenum.item (meeting_id, id, position, label, kind, title, text, notes, mover, draft, candidates)
    select ${meeting}, id, id, id::text, kind, title, text, notes, mover, draft, candidates
    from json_to_recordset(${JSON.stringify(items)}::text::json)
      as i (id int, kind text, title text, text text, notes text, mover text, draft jsonb, candidates jsonb)`
  // The sample's first page hands out every member's link.
  await noteDelivery(tx, { meeting, version: await presentVersion(tx, meeting), way: 'link' }, members)
  return meeting
}
