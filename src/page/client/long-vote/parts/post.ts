/** Lets the person in charge confirm the count of the postal ballots. Nobody else loads it: see post.tsx. */
import '../../forms/count/count.css'
export { ConfirmPost } from '../confirm-post.tsx'
