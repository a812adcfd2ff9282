import type { Costly } from './case.ts'
import { document } from './document.ts'
import { meeting } from './meeting.ts'
import { presence } from './presence.ts'
import { topic } from './topic.ts'

export const allCostly: readonly Costly[] = [meeting, document, topic, presence]
