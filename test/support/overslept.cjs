// Loaded into a server. A signal moves its wall clock on by a day, as for a laptop that was closed overnight.
const { now } = Date
let slept = 0
Date.now = () => now() + slept
process.on('SIGURG', () => {
  slept += 24 * 3_600_000
})
