import { suite } from 'node:test'
import { run } from '../frozen/61c43004.js'
import { machine } from '../machine.ts'

suite('frozen/61c43004.js', () => run(machine))
