// Lists the imports of a formatted source file, for the architecture test and the selection of tests.
import { posix } from 'node:path'

const patterns = {
  value: /(?:^|;)\s*(?:import|export)\s+(?!type\s)(?:[^;'"]*?\sfrom\s*)?['"]([^'"]+)['"]/gm,
  type: /^\s*(?:import|export)\s+type\s[^;'"]*?\sfrom\s*['"]([^'"]+)['"]/gm,
  lazy: /\bimport\(\s*['"]([^'"]+)['"]\s*\)/g,
  url: /\bnew URL\('(\.[^']+)'/g,
}

export function parseImports(path, text) {
  const resolve = (to) => (to.startsWith('.') ? posix.join(posix.dirname(path), to) : to.replace(/^#/, ''))
  return Object.entries(patterns).flatMap(([kind, pattern]) =>
    [...text.matchAll(pattern)].map(([, to]) => ({ to: resolve(to), kind })),
  )
}
