/** The entry point of a member's page of an assembly: see assembly/load.ts. */
import '../member/member.css'
export { Afterwards } from '../member/afterwards.tsx'
export { MemberPage } from '../member/page.tsx'
export { spokenAnswers } from '../../ballot/terms.ts'
export { spokenResult } from '../../ballot/verdict.ts'
