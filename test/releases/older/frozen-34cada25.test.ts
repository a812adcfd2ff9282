import { suite } from 'node:test'
import { run } from '../frozen/34cada25.js'
import { machine } from '../machine.ts'

suite('frozen/34cada25.js', () => run(machine))
