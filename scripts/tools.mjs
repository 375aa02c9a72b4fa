// Runs development tools without a shell, so that scripts behave the same on Linux, macOS and Windows.
import { execFileSync, spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const root = dirname(dirname(fileURLToPath(import.meta.url)))

const packages = { biome: '@biomejs/biome', tsc: 'typescript', playwright: '@playwright/test' }

/**
 * Runs `node` or an installed tool in the repository root.
 * @param {readonly string[]} command
 * @param {Record<string, string>} [env]
 * @param {string} [node] the executable of Node.js
 * @returns {boolean} whether it succeeded
 */
export function run([tool, ...args], env = {}, node = process.execPath) {
  const PATH = `${join(root, 'node_modules', '.bin')}${delimiter}${process.env.PATH}`
  const options = { cwd: root, stdio: 'inherit', env: { ...process.env, PATH, ...env } }
  return spawnSync(node, tool === 'node' ? args : [executable(tool), ...args], options).status === 0
}

/**
 * The standard output of an installed tool. Throws if the tool fails.
 * @param {readonly string[]} command
 * @returns {string}
 */
export function outputOf([tool, ...args]) {
  return execFileSync(process.execPath, [executable(tool), ...args], { cwd: root, encoding: 'utf8' })
}

/** @param {string} tool */
function executable(tool) {
  const directory = join(root, 'node_modules', packages[tool] ?? tool)
  return join(directory, JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')).bin[tool])
}

/**
 * Type-checks the named top-level directories, reusing the results of the previous check.
 * @param {readonly string[]} projects
 */
export function checkTypes(projects) {
  const check = (name) =>
    run(['tsc', '-p', name, '--incremental', '--tsBuildInfoFile', `node_modules/.${name}.tsbuildinfo`])
  return projects.map(check).every(Boolean)
}
