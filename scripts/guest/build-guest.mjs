// Generates workers/programs/generated from guest/ and the libraries, unless it is up to date.
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from '../tools.mjs'

const directory = join(root, 'workers/programs/generated')
const stampFile = join(directory, 'build.json')

const hash = createHash('sha256').update(readFileSync(join(root, 'package-lock.json')))
for (const input of ['guest', 'scripts/guest'])
  for (const file of readdirSync(join(root, input), { recursive: true }).sort())
    if (/\.(ts|mjs)$/.test(file)) hash.update(file).update(readFileSync(join(root, input, file)))
hash.update(readFileSync(join(root, 'workers/protocols/redis.ts')))
const stamp = hash.digest('hex')

if (!existsSync(stampFile) || JSON.parse(readFileSync(stampFile, 'utf8')).stamp !== stamp) {
  const { writeGuest } = await import('./write-guest.mjs')
  // build/licenses.ts reads the list of packages.
  writeFileSync(stampFile, JSON.stringify({ stamp, packages: await writeGuest(directory) }))
}
