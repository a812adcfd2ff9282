import { suite } from 'node:test'
import { run } from './frozen/chosen-majority.js'
import { machine } from './machine.ts'

suite('frozen/chosen-majority.js', () => run(machine))
