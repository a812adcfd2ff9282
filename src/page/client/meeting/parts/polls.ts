/** The entry point of the polls and the chair's tools in a meeting without rules: see use-part.ts. */
import '../../kit/style/blocks.css'
import '../../ballot/look.css'
import '../polls/polls.css'
export { Asking } from '../polls/asking.tsx'
export { PollCard, ResultCard } from '../polls/cards.tsx'
export { DeskView } from '../polls/desk.tsx'
export { PendingView } from '../polls/pending-view.tsx'
export { PeopleView } from '../people-view.tsx'
