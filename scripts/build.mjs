// `npm run build`: generates the API schemas and builds the static site into dist/. Arguments go to `vite build`.
import { prepareStamp } from './build-stamp.mjs'
import { run } from './tools.mjs'

const generators = [
  ['node', 'scripts/gen-editor-schema.mjs'],
  ['node', 'scripts/unpack-converters.mjs'],
  ['node', 'scripts/guest/build-guest.mjs'],
]
const startMs = Date.now()
console.log('[build] building the page')
if (!generators.every((command) => run(command))) process.exit(1)
const stampSite = prepareStamp()
if (!run(['vite', 'build', '--logLevel', 'warn', ...process.argv.slice(2)])) process.exit(1)
if (process.argv.length === 2) stampSite()
console.log(`[build] done in ${((Date.now() - startMs) / 1000).toFixed(1)} s`)
