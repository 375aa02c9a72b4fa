// Unpacks the frozen format 1 engine into an ordinary module, which a strict Content-Security-Policy allows the page to load.
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'

const target = new URL('../../workers/playground/saved/format-1/engine.js', import.meta.url)
const code = gunzipSync(readFileSync(new URL('engine.js.gz', target)))
if (!existsSync(target) || !readFileSync(target).equals(code)) writeFileSync(target, code)
