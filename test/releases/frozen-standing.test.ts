import { suite } from 'node:test'
import { run } from './frozen/standing.js'
import { machine } from './machine.ts'

suite('frozen/standing.js', () => run(machine))
