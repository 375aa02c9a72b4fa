// Runs development tools without a shell, so that scripts behave the same on Linux, macOS and Windows.
import { spawn, spawnSync } from 'node:child_process'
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
export function run(command, env = {}, node = process.execPath) {
  return spawnSync(node, argumentsOf(command), optionsWith(env)).status === 0
}

/**
 * Like `run`, but lets other commands run meanwhile. `TEST_NODE` names another Node.js for the tests.
 * @param {readonly string[]} command
 * @param {Record<string, string>} [env]
 * @param {string} [node]
 * @returns {Promise<boolean>}
 */
export function runAsync(command, env = {}, node = process.env.TEST_NODE ?? process.execPath) {
  return new Promise((resolve, reject) => {
    spawn(node, argumentsOf(command), optionsWith(env))
      .on('error', reject)
      .on('exit', (status) => resolve(status === 0))
  })
}

/** @param {readonly string[]} command */
function argumentsOf([tool, ...args]) {
  return tool === 'node' ? args : [executable(tool), ...args]
}

/** @param {Record<string, string>} env */
function optionsWith(env) {
  const PATH = `${join(root, 'node_modules', '.bin')}${delimiter}${process.env.PATH}`
  return { cwd: root, stdio: 'inherit', env: { ...process.env, PATH, ...env } }
}

/** @param {string} tool */
function executable(tool) {
  const directory = join(root, 'node_modules', packages[tool] ?? tool)
  return join(directory, JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')).bin[tool])
}

/** The commands that type-check the project, reusing the results of the previous check. `e2e` includes `cli`. */
export const typeChecks = ['workers', 'guest', 'src', 'e2e'].map((name) =>
  `tsc -p ${name} --incremental --tsBuildInfoFile node_modules/.${name}.tsbuildinfo`.split(' '),
)
