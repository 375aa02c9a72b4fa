// `npm start [-- --port N]`: builds the page if its sources changed, then runs `wheelhouse` from source.
import { register } from 'tsx/esm/api'
import { isSiteCurrent } from './build-stamp.mjs'
import { run } from './tools.mjs'

if (!isSiteCurrent() && !run(['node', 'scripts/build.mjs'])) process.exit(1)
register()
await import('../cli/wheelhouse.ts')
