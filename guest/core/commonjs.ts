// `require`.
import { declareAbsentMethods, withAbsentExports } from './absent-api.ts'
import { evaluate } from './natives.ts'
import { declaredType, path, readSource, resolve } from './resolve.ts'
import { codedError, unsupported } from './system.ts'
import { loadUnit } from './units.ts'

type Module = {
  readonly id: string
  readonly filename: string
  readonly path: string
  readonly parent: Module | null
  exports: unknown
  loaded: boolean
  require(specifier: string): unknown
}
type Wrapper = (...args: unknown[]) => void

const cache: Record<string, Module> = Object.create(null)
let main: Module | undefined

export function createRequire(parent: string | URL): (specifier: string) => unknown {
  const file = `${parent}`.replace(/^file:\/\//, '')
  const require = (specifier: string): unknown => load(resolve(specifier, file), file)
  return Object.assign(require, { cache, main, resolve: (specifier: string): string => resolve(specifier, file) })
}

export function compile(source: string, file: string): Wrapper {
  if (file) declareAbsentMethods(source)
  return evaluate(`(function(exports,require,module,__filename,__dirname){${source}\n})`, file) as Wrapper
}

/** Like Node.js 22.7 and later, for a file whose type is not declared. */
export function hasModuleSyntax(source: string): boolean {
  if (!/\b(import|export|await)\b/.test(source)) return false
  const compiles = (code: string): boolean => {
    try {
      return Boolean(compile(code, ''))
    } catch {
      return false
    }
  }
  return (
    !compiles(source) && (/(^|;)\s*(import|export)\b|import\.meta/m.test(source) || compiles(`async()=>{${source}\n}`))
  )
}

export function isEsModule(id: string): boolean {
  if (!id.startsWith('/') || id.endsWith('.json')) return false
  if (/\.([cm]?ts|node)$/.test(id)) return unsupported(id.endsWith('.node') ? 'A native add-on' : 'TypeScript')
  const type = declaredType(id)
  return type ? type === 'module' : hasModuleSyntax(readSource(id))
}

/** The module without a parent is the main one. */
export function load(id: string, parent?: string): unknown {
  if (!id.startsWith('/')) return withAbsentExports(id, loadUnit(id))
  if (cache[id]) return cache[id].exports
  if (isEsModule(id)) return requireEsModule(id)
  const module: Module = {
    id: parent ? id : '.',
    filename: id,
    path: path.dirname(id),
    parent: cache[parent ?? ''] ?? null,
    exports: {},
    loaded: false,
    require: (specifier) => load(resolve(specifier, id), id),
  }
  if (!parent) main = module
  cache[id] = module
  try {
    if (id.endsWith('.json')) module.exports = JSON.parse(readSource(id))
    else compile(readSource(id), id).call(module.exports, module.exports, createRequire(id), module, id, module.path)
    module.loaded = true
  } finally {
    if (!module.loaded) delete cache[id]
  }
  return module.exports
}

function requireEsModule(id: string): unknown {
  const result = evaluate(`export * as namespace from ${JSON.stringify(id)}`, 'core', 'module')
  if (result instanceof Promise)
    throw codedError(
      'ERR_REQUIRE_ASYNC_MODULE',
      'require() cannot be used on an ESM graph with top-level await. Use import() instead.',
    )
  return (result as { namespace: unknown }).namespace
}
