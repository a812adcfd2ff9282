// A client of /api/v1. association/api-client.test.ts generates api.ts, and compiles this file against it.

import createClient from 'openapi-fetch'
import type { paths } from './api.ts'

/** `letMembersVote` returns when the vote is over. */
export async function holdElection(
  baseUrl: string,
  token: string,
  letMembersVote: (id: number) => Promise<void>,
) {
  const client = createClient<paths>({ baseUrl, headers: { authorization: `Bearer ${token}` } })
  const members = ['Ada', 'Bo', 'Cy'].map((name) => ({ name, email: `${name}@example.org` }))
  const list = await client.PUT('/api/v1/members', { body: { members } })
  if (list.error) throw new Error(list.error.message)

  const sent = await client.POST('/api/v1/votes', {
    params: { header: { 'idempotency-key': 'treasurer' } },
    body: {
      title: 'Election',
      until: new Date(Date.now() + 86_400_000).toISOString(),
      inCharge: ['Ada'],
      terms: { names: 'totals', turnout: { need: [1, 2], by: 'heads' } },
      questions: [
        {
          kind: 'election',
          question: 'Treasurer',
          answers: ['Pia', 'Quin'],
          election: { method: 'limited', seats: 1 },
        },
      ],
    },
  })
  if (sent.error) throw new Error(sent.error.message)
  await letMembersVote(sent.data.meeting.id)

  const vote = await client.GET('/api/v1/meetings/{meeting}', {
    params: { path: { meeting: sent.data.meeting.id } },
  })
  const decided = await client.GET('/api/v1/decisions', { params: { query: { language: 'de' } } })
  // @ts-expect-error The document says that a member needs a name.
  const nameless = await client.PUT('/api/v1/members', { body: { members: [{}] } })
  return {
    voters: list.data.voters,
    mailed: sent.data.mailed,
    counts: vote.data?.result?.questions[0]?.bars.map(({ name, count }) => `${name} ${count}`),
    outcome: decided.data?.decisions[0]?.outcome,
    worded: [vote.data?.result?.questions[0]?.decision.figures, decided.data?.decisions[0]?.decision.outcome],
    refusal: nameless.error?.values['field'],
  }
}
