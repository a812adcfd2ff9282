import { testOpenMeetings } from './open-meeting-suite.ts'

testOpenMeetings('last')
