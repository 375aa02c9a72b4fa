// `npm run build`: generates the API schemas and builds the static site into dist/. Arguments go to `vite build`.
import { run } from './tools.mjs'

const commands = [
  ['node', 'scripts/gen-editor-schema.mjs'],
  ['node', 'scripts/gen-descriptions.mjs'],
  ['vite', 'build', ...process.argv.slice(2)],
]
process.exitCode = commands.every((command) => run(command)) ? 0 : 1
