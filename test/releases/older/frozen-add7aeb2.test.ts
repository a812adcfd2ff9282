import { suite } from 'node:test'
import { run } from '../frozen/add7aeb2.js'
import { machine } from '../machine.ts'

suite('frozen/add7aeb2.js', () => run(machine))
