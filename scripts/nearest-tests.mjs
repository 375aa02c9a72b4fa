// Selects the tests for `npm run test:quick`. Nearly every test imports the whole engine indirectly, so "all dependents"
// (`vitest --changed`) would be the full suite. This takes the tests that are the fewest imports away instead.
import { posix } from 'node:path'

const maxTestsPerFile = 4
const isQuickTest = (path) => /\.test\.(tsx?|mjs)$/.test(path) && !/\.(soak|package)\.test\./.test(path)

/**
 * @param {readonly string[]} changed paths relative to the repository root
 * @param {ReadonlyMap<string, string>} sources the text of every source and test file
 * @returns {string[]}
 */
export function nearestTests(changed, sources) {
  const importers = new Map()
  for (const [path, text] of sources)
    for (const [, target] of text.matchAll(/(?:from |import |import\(|new URL\()'(\.[^'?]+)/g)) {
      const imported = posix.join(posix.dirname(path), target)
      importers.set(imported, [...(importers.get(imported) ?? []), path])
    }
  return [...new Set(changed.flatMap((path) => testsFor(path, importers)))].sort()
}

function testsFor(path, importers) {
  const seen = new Set()
  let level = [path]
  while (level.length > 0 && !level.some(isQuickTest)) {
    for (const file of level) seen.add(file)
    level = [...new Set(level.flatMap((file) => importers.get(file) ?? []))].filter((file) => !seen.has(file))
  }
  const sharedPrefix = (test) => [...test].findIndex((character, index) => character !== path[index])
  return level
    .filter(isQuickTest)
    .sort((a, b) => sharedPrefix(b) - sharedPrefix(a))
    .slice(0, maxTestsPerFile)
}
