import { testSettledDumps } from '../settled-suite.ts'

testSettledDumps('older')
