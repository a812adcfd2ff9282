import { readFields } from '../../../hub/json.ts'
import type { PartEvent } from '../../assembly/data.ts'
import type { Fact } from '../../model/facts.ts'
import type { Part } from '../../model/part.ts'
import type { InAssembly } from '../../model/view.ts'
import { lackOf } from '../../voting/verdict.ts'
import { demandCount, DemandFields, openDeclarations } from './demand.ts'
import { applyAccepted, replaceDeclaration } from './effects.ts'
import { subjectIn } from './subjects.ts'
import type { DeclaredTypes, EndedQuestion } from './types.ts'
import { isSideVote, sideVotesEvent } from './side-votes.ts'

function countedIn(result: InAssembly['result']): EndedQuestion['counted'] {
  const { census, outcome } = result ?? {}
  if (!census || !outcome) return null
  const { carried, winner, election } = outcome
  return { carried, winner, elected: election?.elected ?? null, lacks: lackOf(census, outcome).lacks ?? null }
}

function lastEnded({ result }: InAssembly): EndedQuestion[] {
  if (!result?.kind) return []
  const { id: poll, kind, declared, barred = [], census, outcome = null } = result
  const hasQuorum = census !== undefined && !lackOf(census, outcome).lacks
  const openTo = declared
    ? { barred: barred.toSorted((a, b) => a - b), only: census?.class?.members ?? null }
    : null
  return [
    {
      ...subjectIn({ ...result, kind }),
      poll,
      hasQuorum,
      counted: countedIn(result),
      isMistyped: false,
      openTo,
      demands: [],
    },
  ]
}

function afterFact(question: EndedQuestion, fact: DeclaredTypes['fact']): EndedQuestion {
  if (fact.type === 'demandsClosed')
    return fact.except.includes(question.poll) ? question : { ...question, openTo: null }
  const { poll, member, name } = fact
  return poll === question.poll ? { ...question, demands: [...question.demands, { member, name }] } : question
}

function changesOpenOnes({ assembly, result }: InAssembly, fact: Fact): boolean {
  if (fact.type === 'part') return fact.part === 'declared'
  if (fact.type === 'pollEnded') return result?.declared !== undefined
  const isAnnulment = fact.type === 'assembly' && fact.fact.type === 'annulled'
  return isAnnulment && assembly.parts.declared.some(({ openTo }) => openTo)
}

function changesSideVotes({ assembly, result }: InAssembly, fact: Fact): boolean {
  const ofAssembly = fact.type === 'assembly' ? fact.fact : undefined
  const isEnd = fact.type === 'pollEnded' || ofAssembly?.type === 'tieBroken'
  const changed = ofAssembly?.type === 'annulled' ? ofAssembly.poll : isEnd && result?.id
  return changed !== false && assembly.parts.declared.some((one) => one.poll === changed && isSideVote(one))
}

const eventOf = (open: readonly EndedQuestion[]): PartEvent => ({
  type: 'declarations',
  data: open.map(({ poll, question, demands }) => ({
    poll,
    question,
    demandedBy: demands.map(({ member }) => member),
  })),
})

/** Declared outcomes and the demands for a count. It keeps all ended questions, as no declaration may overrule a count. */
export const declared: Part<'declared'> = {
  commands: { demandcount: { for: 'everybody', read: (json) => readFields(DemandFields, json) } },
  decide: demandCount,
  build: (stored = []) => stored,
  pack: (questions) => questions,
  apply(meeting, fact) {
    const { parts } = meeting.assembly
    if (fact.type === 'pollEnded') parts.declared = [...parts.declared, ...lastEnded(meeting)]
    if (fact.type === 'part' && fact.part === 'declared')
      parts.declared = parts.declared.map((question) => afterFact(question, fact.fact))
    if (fact.type === 'assembly' && fact.fact.type === 'tieBroken')
      parts.declared = parts.declared.map((one) =>
        one.poll === meeting.result?.id ? { ...one, counted: countedIn(meeting.result) } : one,
      )
    if (fact.type === 'assembly' && fact.fact.type === 'annulled' && fact.fact.annulled.isMistyped) {
      const { poll } = fact.fact
      parts.declared = parts.declared.map((one) => (one.poll === poll ? { ...one, isMistyped: true } : one))
    }
  },
  due(meeting) {
    if (meeting.state !== 'open' || meeting.poll) return null
    const change = replaceDeclaration(meeting) ?? applyAccepted(meeting)
    return change && { at: -Infinity, change: () => change }
  },
  tell: (meeting, fact) =>
    [
      ...(changesOpenOnes(meeting, fact) ? [eventOf(openDeclarations(meeting.assembly))] : []),
      ...(changesSideVotes(meeting, fact) ? [sideVotesEvent(meeting.assembly)] : []),
    ].map((event) => ({ to: 'everyone', event })),
  greet({ assembly }) {
    const open = openDeclarations(assembly)
    const events = [
      ...(open.length > 0 ? [eventOf(open)] : []),
      ...(assembly.parts.declared.some(isSideVote) ? [sideVotesEvent(assembly)] : []),
    ]
    return () => events
  },
}
