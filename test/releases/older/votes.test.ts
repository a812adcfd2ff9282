import { testVoteDumps } from '../votes-suite.ts'

testVoteDumps('older')
