import { testDataDumps } from './data-suite.ts'

testDataDumps('last')
