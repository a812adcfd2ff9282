import { testVoteDumps } from './votes-suite.ts'

testVoteDumps('last')
