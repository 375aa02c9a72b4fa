// Records which sources dist/ was built from, so that `npm start` and `npm test` build only after a change. The stamp has their
// contents and relative paths, so it survives a move of the checkout and a switch of branches and back.
import { createHash } from 'node:crypto'
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { root } from './tools.mjs'

const inputs = [
  'src',
  'workers',
  'guest',
  'common',
  'public',
  'embed',
  'docs',
  'cli',
  'scripts',
  'build',
  'index.html',
  'figure.html',
  'vite.config.ts',
  'tsconfig.base.json',
  'package.json',
  'package-lock.json',
  'LICENSE',
  'NOTICE',
]
/** Tests, and what npm or a file manager leaves behind. The lockfile stands for the packages. */
const ignored = /\.test\.tsx?$|^(node_modules|\.DS_Store)$/
const variables = ['WHEELHOUSE_URL', 'GITHUB_REPOSITORY', 'GITHUB_SERVER_URL']
const stampFile = join(root, 'dist', '.build-stamp')

export const isSiteCurrent = () =>
  existsSync(stampFile) && readFileSync(stampFile, 'utf8') === fingerprint(root, inputs)

/** Returns the function that marks dist/ as built from the sources as they are now. An edit meanwhile leaves it out of date. */
export function prepareStamp() {
  const stamp = fingerprint(root, inputs)
  return () => writeFileSync(stampFile, stamp)
}

/**
 * @param {string} directory
 * @param {readonly string[]} paths files and directories in it
 */
export function fingerprint(directory, paths) {
  const hash = createHash('sha256').update(JSON.stringify(variables.map((name) => process.env[name])))
  const add = (path) => {
    const file = join(directory, path)
    const stats = statSync(file)
    if (!stats.isDirectory()) hash.update(`${path}:${stats.size}\n`).update(readFileSync(file))
    else for (const name of readdirSync(file).sort()) if (!ignored.test(name)) add(`${path}/${name}`)
  }
  for (const path of paths) add(path)
  return hash.digest('hex')
}
