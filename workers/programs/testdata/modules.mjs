import { createRequire } from 'node:module'
import path, { basename } from 'path'
import { fileURLToPath } from 'url'
import common, { twice } from './lib/common.js'
import increment, { count } from './lib/counter.mjs'
increment()
console.log(count, twice(4), common.isMain, basename(fileURLToPath(import.meta.url)), path.sep, typeof require)
console.log((await import('./lib/counter.mjs')).count, createRequire(import.meta.url)('./lib/common') === common)
for (const name of ['./lib/common', 'no-such-package']) await import(name).catch(({ code }) => console.log(code))
await new Promise((resolve) => setTimeout(resolve, 1))
throw new Error('at the top level')
