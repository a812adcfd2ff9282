import { suite } from 'node:test'
import { run } from '../frozen/25e35990.js'
import { machine } from '../machine.ts'

suite('frozen/25e35990.js', () => run(machine))
