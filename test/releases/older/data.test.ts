import { testDataDumps } from '../data-suite.ts'

testDataDumps('older')
