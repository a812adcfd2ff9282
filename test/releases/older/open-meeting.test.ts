import { testOpenMeetings } from '../open-meeting-suite.ts'

testOpenMeetings('older')
