import { suite } from 'node:test'
import { run } from '../frozen/030a1b8e.js'
import { machine } from '../machine.ts'

suite('frozen/030a1b8e.js', () => run(machine))
