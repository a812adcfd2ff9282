import { testStageDumps } from '../stages-suite.ts'

testStageDumps('older')
