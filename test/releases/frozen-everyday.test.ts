import { suite } from 'node:test'
import { run } from './frozen/everyday.js'
import { machine } from './machine.ts'

suite('frozen/everyday.js', () => run(machine))
