// Reads the type and string constant declarations of a Go package. It relies on gofmt's layout, and is not a Go parser.
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

/** The `+name=value` comment lines above a declaration. A marker without a value has the empty string. */
export type Markers = Readonly<Record<string, readonly string[]>>

export type GoField = {
  readonly name: string
  readonly type: string
  readonly tags: Readonly<Record<string, string>>
  readonly markers: Markers
}

export type GoType = {
  readonly name: string
  /** The package's import path. */
  readonly path: string
  /** The import paths of its file, by local name. */
  readonly imports: Readonly<Record<string, string>>
  readonly markers: Markers
  /** `struct`, or a type expression. */
  readonly underlying: string
  readonly isAlias: boolean
  readonly fields: readonly GoField[]
}

export type GoConstant = {
  readonly type: string | undefined
  /** The string, or the other package's constant that it equals. */
  readonly value: string | { readonly path: string; readonly name: string }
}

export type GoPackage = {
  readonly types: ReadonlyMap<string, GoType>
  readonly constants: ReadonlyMap<string, GoConstant>
}

const typeDeclaration = /((?:^\/\/.*\n)*)^type (\w+) (= )?(?:struct \{.*\n([\s\S]*?)^\}|(\S+))/gm
const fieldDeclaration = /((?:^\t\/\/.*\n)*)^\t(?:(\w+) +)?([^\s/]+) +`(.*?)`/gm
/** `A T = "a"`, `A = T("a")`, `A = T(v1.B)` or `A = "a"`. */
const constantDeclaration = /^(?:\t|const )(\w+) +(?:(\w+) +)?= (?:(\w+)\()?(?:"(.*?)"|(\w+)\.(\w+)\)?$)/gm

/** `root` has a directory for each module of k8s.io. */
export function readGoPackage(root: string, path: string): GoPackage {
  const directory = join(root, path.replace(/^k8s\.io\//, ''))
  const texts = readdirSync(directory)
    .filter((name) => name.endsWith('.go') && !/_test\.go$|generated/.test(name))
    .map((name) => readFileSync(join(directory, name), 'utf8').replaceAll('\r\n', '\n'))
  return {
    types: new Map(texts.flatMap((text) => readTypes(text, path)).map((type) => [type.name, type])),
    constants: new Map(texts.flatMap(readConstants)),
  }
}

function readImports(text: string): Record<string, string> {
  const lines = [...text.matchAll(/^(?:\t|import )(?:(\w+) )?"(k8s\.io\/.*\/(\w+))"$/gm)]
  return Object.fromEntries(lines.map(([, alias, path, base]) => [alias ?? base, path]))
}

function readConstants(text: string): [string, GoConstant][] {
  const imports = readImports(text)
  return [...text.matchAll(constantDeclaration)].map(([, name = '', type, cast, literal, alias = '', other = '']) => [
    name,
    { type: type ?? cast, value: literal ?? { path: imports[alias] ?? alias, name: other } },
  ])
}

function readTypes(text: string, path: string): GoType[] {
  const imports = readImports(text)
  return [...text.matchAll(typeDeclaration)].map(([, comment = '', name = '', equals, body = '', other]) => ({
    name,
    path,
    imports,
    markers: readMarkers(comment),
    underlying: other === undefined || other === 'struct{}' ? 'struct' : other,
    isAlias: equals !== undefined,
    fields: readFields(body),
  }))
}

/** Only fields that are in the JSON. */
function readFields(body: string): GoField[] {
  return [...body.matchAll(fieldDeclaration)]
    .map(([, comment = '', name, type = '', tags = '']) => ({
      name: name ?? type.replace(/^.*\W/, ''),
      type,
      tags: Object.fromEntries([...tags.matchAll(/(\w+):"(.*?)"/g)].map(([, key, value]) => [key, value])),
      markers: readMarkers(comment),
    }))
    .filter(({ tags }) => (tags['json'] ?? '-') !== '-')
}

function readMarkers(comment: string): Markers {
  const markers: Record<string, string[]> = {}
  for (const [, name = '', value = ''] of comment.matchAll(/^\t?\/\/ *\+([^=\s]+)(?:=(.*))?$/gm))
    markers[name] = [...(markers[name] ?? []), value]
  return markers
}
