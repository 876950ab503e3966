// Required before a keeper: at each SIGUSR2 its machine seems to wake from an hour's sleep, which the monotonic clock has missed.
const os = require('node:os')

const [now, uptime] = [Date.now, os.uptime]
let sleptMs = 0
Date.now = () => now() + sleptMs
os.uptime = () => uptime() + sleptMs / 1_000
require('node:module').syncBuiltinESMExports()
process.on('SIGUSR2', () => {
  sleptMs += 3_600_000
})
