// Vitest's set-up file. Node.js keeps the engine's modules on disk, without their types and compiled, which saves each later worker
// seconds. Node.js 20 has no such cache.
import module from 'node:module'
import { join } from 'node:path'
import { afterAll } from 'vitest'
import { root } from './tools.mjs'

module.enableCompileCache?.(join(root, 'node_modules', '.cache', 'node-compile'))
// Node.js would write it on exit, but Vitest kills its workers.
afterAll(() => module.flushCompileCache?.())
