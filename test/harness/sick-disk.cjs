// Required before a keeper: each synced write of its log takes as many milliseconds as the file DATA_DIR.delay says.
const fs = require('node:fs')
const { syncBuiltinESMExports } = require('node:module')

const file = `${process.argv[process.argv.indexOf('--data-dir') + 1]}.delay`
function delayMs() {
  // A test may remove the file at any moment, so a check before the read would prove nothing.
  try {
    return Number(fs.readFileSync(file, 'utf8'))
  } catch (error) {
    if (error.code === 'ENOENT') return 0
    throw error
  }
}
const { write } = fs
fs.write = (...args) => {
  const [, , , , position] = args
  const began = performance.now()
  const wait = () => (performance.now() - began >= delayMs() ? write(...args) : setTimeout(wait, 10))
  // Only the log and its marks are written at a position.
  return typeof position === 'number' ? wait() : write(...args)
}
syncBuiltinESMExports()
