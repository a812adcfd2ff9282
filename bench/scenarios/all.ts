import { noChromium } from '../../test/support/browser.ts'
import type { Scenario } from '../scenario.ts'
import { amendments } from './amendments.ts'
import { atRest, idleClub, oneWaiting } from './at-rest.ts'
import { attacks } from './attacks.ts'
import { beleniosBallot, beleniosVerify } from './belenios.ts'
import { burst } from './burst.ts'
import { chat, chatHistory } from './chat.ts'
import { clusterSize } from './cluster-size.ts'
import { count } from './count.ts'
import { decisions } from './decisions.ts'
import { importPreview } from './import-preview.ts'
import { importing } from './import.ts'
import { defaultStress, document, documentRate, documentSize } from './document.ts'
import { election, electionCpu, electionWhole } from './election.ts'
import { emptyRequest } from './empty-request.ts'
import { evenings } from './evening.ts'
import { bigRoom, busyRoom, fanOut, fanOutV1, slowReaders } from './fan-out.ts'
import { growth } from './growth.ts'
import { hall } from './hall.ts'
import { leftovers, stalledDocument, stalledRecord } from './held-memory.ts'
import { history } from './history.ts'
import { hotRoom } from './hot-room.ts'
import { idle } from './idle.ts'
import { joinStorm } from './join-storm.ts'
import { longAgenda } from './long-agenda.ts'
import { largeVote, largeVotePeak } from './large-vote.ts'
import { answers, longVote, unseenVotes } from './long-vote.ts'
import { manyRooms } from './many-rooms.ts'
import { memory } from './memory.ts'
import { minutes } from './minutes.ts'
import { modules } from './modules.ts'
import { nodes } from './nodes.ts'
import { nodesHotRoom } from './nodes-hot-room.ts'
import { offices } from './offices.ts'
import { papers } from './papers.ts'
import { phone } from './phone.ts'
import { postal } from './postal.ts'
import {
  presenceChanges,
  presenceKill,
  presenceLinks,
  presenceSilence,
  presenceSocketIo,
} from './presence-nodes.ts'
import { presenceCrowd, presenceEvents, presenceLoss } from './presence.ts'
import { quietRoom } from './quiet-room.ts'
import { quorum } from './quorum.ts'
import { restart } from './restart.ts'
import { secretVote } from './secret-vote.ts'
import { start } from './start.ts'
import { takeover } from './takeover.ts'
import { presenceSend, topicPublish } from './posts.ts'
import { topics } from './topic.ts'
import { turns } from './turns.ts'
import { vote } from './vote.ts'
import { memberChange } from './member-change.ts'
import { groups } from './groups.ts'
import { activity } from './activity.ts'
import { signIn } from './sign-in.ts'

/** The scenarios that run when none is named. */
export const usualScenarios = (stress = defaultStress): Scenario[] => [
  start,
  fanOut,
  fanOutV1,
  bigRoom,
  busyRoom,
  hotRoom,
  quietRoom,
  joinStorm(1000),
  joinStorm(3000),
  vote,
  restart,
  manyRooms,
  burst(300),
  burst(2000),
  idle,
  memory,
  slowReaders,
  history,
  ...(noChromium ? [] : [phone, hall]),
  chat,
  chatHistory,
  document(stress),
  documentRate,
  documentSize,
  ...topics,
  emptyRequest,
  topicPublish('topic-publish', 25),
  topicPublish('topic-publish-100', 100),
  presenceSend,
  presenceCrowd,
  presenceEvents,
  presenceLoss,
  presenceChanges,
  presenceKill,
  presenceSilence,
  presenceLinks,
  presenceSocketIo,
  quorum,
  secretVote,
  count,
  importing,
  importPreview,
  groups,
  takeover,
  ...nodes,
  nodesHotRoom,
  clusterSize,
]

export const onlyNamed: readonly Scenario[] = [
  ...evenings,
  decisions,
  activity,
  signIn,
  minutes,
  longAgenda,
  amendments,
  offices,
  postal,
  modules,
  longVote,
  largeVote,
  largeVotePeak,
  atRest,
  idleClub,
  oneWaiting,
  answers,
  unseenVotes,
  memberChange,
  papers,
  ...attacks,
  election,
  electionCpu,
  electionWhole('election-whole', 1000),
  electionWhole('election-club', 500),
  growth,
  ...turns,
  leftovers,
  stalledRecord,
  stalledDocument,
  beleniosVerify,
  ...(noChromium ? [] : [beleniosBallot]),
]
