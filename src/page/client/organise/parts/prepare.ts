/** The rules and the agenda of a meeting, in the editors that the desk has. */
import '../prepare/preparation.css'
export { Preparation } from '../prepare/preparation.tsx'
