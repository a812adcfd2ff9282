import { suite } from 'node:test'
import { run } from '../frozen/one-text.js'
import { machine } from '../machine.ts'

suite('frozen/one-text.js', () => run(machine))
