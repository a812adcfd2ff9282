import { spawnSync } from 'node:child_process'

// Debian's packages are installed for Debian's own Python, but another Python may come first in the path.
const look =
  'from importlib.util import find_spec; assert all(map(find_spec, ["socketio", "websocket", "requests", "aiohttp"]))'
const found = ['/usr/bin/python3', 'python3'].find((python) => spawnSync(python, ['-c', look]).status === 0)

export const python = found ?? 'python3'

/** Why the tests with python-socketio are skipped; false if they run. */
export const noPythonSocketIo = found === undefined && 'python3-socketio is not installed'
