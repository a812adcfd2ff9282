import { takeItems } from './items.ts'
import type { Members, State } from '../state.ts'
import type { AssemblyFrame, Found } from './protocol.ts'

export { noDetails } from '../../../../meeting/parts/details/data.ts'

/** Applies an assembly frame to the state. `now` is the page's monotonic time. */
export function receiveOfAssembly(state: State, frame: AssemblyFrame, now: number): State {
  switch (frame.type) {
    case 'assembly':
      return { ...state, assembly: frame.data }
    case 'mandates':
      return state.joining
        ? { ...state, joining: { ...state.joining, mandates: frame.data } }
        : { ...state, mandates: frame.data }
    case 'votes':
      return { ...state, votes: frame.data }
    case 'members':
      return { ...state, members: withFound(state.members, frame.data) }
    case 'missing':
      return { ...state, missing: frame.data }
    case 'seal':
      return { ...state, seal: frame.data }
    case 'paper':
      return {
        ...state,
        papers: [
          ...state.papers.filter((one) => one.poll === frame.data.poll && one.for !== frame.data.for),
          frame.data,
        ],
      }
    case 'countersign':
      return { ...state, unsigned: [...(state.unsigned ?? []), frame.data] }
    case 'agenda':
      return { ...state, agenda: takeItems(state.agenda, frame.data) }
    case 'minuted':
      return { ...state, timedNotes: frame.data }
    case 'sitting':
    case 'silence':
    case 'declarations':
    case 'sidevotes':
    case 'lobby':
      return { ...state, [frame.type]: frame.data }
    case 'details':
      return state.joining
        ? { ...state, joining: { ...state.joining, details: frame.data } }
        : { ...state, details: frame.data }
    case 'hall':
    case 'checkin':
    case 'papercount':
    case 'door':
    case 'booth':
    case 'visit':
    case 'visitors':
      return state.joining
        ? {
            ...state,
            joining: { ...state.joining, hall: { ...state.joining.hall, [frame.type]: frame.data } },
          }
        : { ...state, hall: { ...state.hall, [frame.type]: frame.data } }
    case 'guest':
      return {
        ...state,
        isGuest: frame.data.isGuest,
        isVoteless: frame.data.isVoteless === true,
        replacedBy: frame.data.replacedBy,
        replaces: frame.data.replaces,
      }
    case 'presiding':
      return { ...state, presiding: frame.data.chair, awaitedChairs: frame.data.awaited ?? [] }
    case 'offices':
      return { ...state, offices: frame.data }
    case 'floor': {
      const { speaker } = frame.data
      const spoke = speaker ? new Map(state.spoke).set(speaker.user, state.log.last) : state.spoke
      return { ...state, spoke, floor: { ...frame.data, ...frame.data.withSleepers, toldAt: now } }
    }
  }
}

const withFound = (
  { people, isPart, groups: known }: Members,
  { count, people: found, groups = known, isChairFull }: Found & Pick<Members, 'groups'>,
): Members => ({
  ...(groups && { groups }),
  ...(isChairFull && { isChairFull }),
  people: new Map([...people, ...found.map((one) => [one.id, one] as const)]),
  isPart: isPart || count > found.length,
})
