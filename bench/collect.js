import { Session } from 'node:inspector'
import process from 'node:process'

// This script is preloaded for memory measurements. SIGUSR2 triggers the garbage collection that idleness would.
const session = new Session()
session.connect()
process.on('SIGUSR2', () => session.post('HeapProfiler.collectGarbage'))
