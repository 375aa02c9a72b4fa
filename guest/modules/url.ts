import { resolve } from 'node:path'
import library from 'url/url.js'
import { defineLazily, missingMembers } from '../core/system.ts'

const url = {
  ...library,
  ...missingMembers('url', 'domainToASCII domainToUnicode urlToHttpOptions'),
  fileURLToPath: (file: string | URL): string => decodeURIComponent(`${file}`.replace(/^file:\/\//, '')),
  pathToFileURL: (path: string): URL => new URL(`file://${encodeURI(resolve(path))}`),
}
defineLazily(url, 'URL URLSearchParams', (name) => Reflect.get(globalThis, name))

export default url
