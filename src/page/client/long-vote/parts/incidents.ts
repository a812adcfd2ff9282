/** The sentences for what has happened during a vote. They are a third of the page's texts, and most votes need none. */
export { incidentWords } from '../../ballot/incidents.ts'
