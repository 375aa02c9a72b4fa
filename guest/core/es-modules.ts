// The sources that the engine's own module loader asks for.
import { absentFunctions, declareAbsentMethods } from './absent-api.ts'
import { isEsModule, load } from './commonjs.ts'
import { path, readSource, resolve } from './resolve.ts'

const loadKey = 'wheelhouse.load'
Object.defineProperty(globalThis, Symbol.for(loadKey), { value: (id: string): unknown => load(id, 'import') })

let unresolved: unknown

/** The engine ignores an exception here, so the error waits until it asks for the source of ''. */
export function resolveImport(specifier: string, parent: string): string {
  try {
    return resolve(specifier, parent, true)
  } catch (error) {
    unresolved = error
    return ''
  }
}

/** Unlike in Node.js, a CommonJS module runs when it is linked, because that is how its names are found. */
export function moduleSource(id: string): string {
  if (id === '') throw unresolved
  if (isEsModule(id)) return prepareModule(readSource(id), id)
  const names = [...new Set([...Object.keys(Object(load(id, 'import'))), ...absentFunctions(id)])].filter(
    (name) => name !== 'default' && /^[A-Za-z_$][\w$]*$/.test(name),
  )
  return `const all = globalThis[Symbol.for('${loadKey}')](${JSON.stringify(id)}); export default all;
${names.map((name) => `const _${name} = all.${name}; export { _${name} as ${name} };`).join('\n')}`
}

export function prepareModule(source: string, file: string): string {
  declareAbsentMethods(source)
  const meta = { url: `file://${encodeURI(file)}`, filename: file, dirname: path.dirname(file) }
  return source.includes('import.meta') ? `Object.assign(import.meta,${JSON.stringify(meta)});${source}` : source
}
