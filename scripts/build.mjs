// `npm run build`: generates the API schemas and builds the static site into dist/. Arguments go to `vite build`.
import { stampSite } from './build-stamp.mjs'
import { run } from './tools.mjs'

const commands = [
  ['node', 'scripts/gen-editor-schema.mjs'],
  ['node', 'scripts/gen-descriptions.mjs'],
  ['node', 'scripts/format-1/unpack-engine.mjs'],
  ['vite', 'build', ...process.argv.slice(2)],
]
if (!commands.every((command) => run(command))) process.exit(1)
if (process.argv.length === 2) stampSite()
