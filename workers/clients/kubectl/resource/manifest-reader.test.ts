import { describe, expect, it } from 'vitest'
import { readManifests } from './manifest-reader.ts'

const parsed = (text: string) => JSON.parse(JSON.stringify(readManifests(text).documents[0]?.value ?? null))
const errorOf = (text: string) => readManifests(text).errors[0]

describe('a manifest', () => {
  it('is read as YAML 1.1, as kubectl reads it', () => {
    const text =
      'a: yes\nb: n\nc: 1:20\nd: 017\ne: 0x1f\nf: 1_000\ng: 2026-01-01\nh: ~\ni: 1e3\nj: "yes"\nk: !!str 1\nl: 0o17\n'
    expect(parsed(text)).toEqual({
      a: true,
      b: false,
      c: '1:20',
      d: 15,
      e: 31,
      f: 1000,
      g: '2026-01-01',
      h: null,
      i: 1000,
      j: 'yes',
      k: '1',
      l: 15,
    })
  })

  it("that is truncated JSON gets the error of Go's JSON parser", () => {
    expect(errorOf('{"a": 1')?.message).toBe('unexpected EOF')
    expect(errorOf('a: [1')?.message).not.toBe('unexpected EOF')
  })

  // Like YAMLOrJSONDecoder in apimachinery v0.36.0. kubectl 1.32 has no such fallback.
  it('that is JSON with a trailing comma is read as YAML', () => {
    expect(readManifests('{"kind": "A", "list": [1,],}')).toMatchObject({
      documents: [{ value: { kind: 'A', list: [1] } }],
      errors: [],
    })
  })

  it('may contain several documents, and empty ones are skipped', () => {
    const { documents } = readManifests('# only a comment\n---\nkind: A\n---\n\n---\n\nkind: B\n')
    expect(documents.map(({ index, line, value }) => [index, line, value['kind']])).toEqual([
      [0, 3, 'A'],
      [2, 8, 'B'],
    ])
  })

  it('reports the line of a field, or of its nearest ancestor', () => {
    const [document] = readManifests(
      'kind: Pod\nspec:\n  containers:\n  - name: a\n    image: x\n  - name: b\n',
    ).documents
    expect(document?.lineOf('spec.containers[0].image')).toBe(5)
    expect(document?.lineOf('spec.containers[1].image')).toBe(6)
    expect(document?.lineOf('spec.nope.deep')).toBe(2)
    expect(document?.lineOf('metadata')).toBe(1)
  })

  it('keeps the last of two duplicate keys and reports it', () => {
    const [document] = readManifests('data:\n  a: "1"\n  a: "2"\n').documents
    expect(document?.value).toEqual({ data: { a: '2' } })
    expect(document?.duplicates).toEqual([{ field: 'data.a', key: 'a', line: 3 }])
  })

  it('resolves anchors, aliases and merges', () => {
    expect(parsed('base: &b {x: 1, z: 2}\nother:\n  <<: *b\n  z: 3\nlist: [*b]\n')).toEqual({
      base: { x: 1, z: 2 },
      other: { x: 1, z: 3 },
      list: [{ x: 1, z: 2 }],
    })
  })

  it('may have keys that are special in JavaScript', () => {
    const [document] = readManifests('__proto__: {polluted: yes}\nconstructor: x\n').documents
    expect(Object.keys(document?.value ?? {})).toEqual(['__proto__', 'constructor'])
    expect(({} as Record<string, unknown>)['polluted']).toBeUndefined()
  })
})

describe('a broken manifest', () => {
  // The messages match kubectl's for the same files.
  it.each([
    [
      'apiVersion: v1\nkind: ConfigMap\n  metadata: {name: x\n',
      'yaml: line 3: mapping values are not allowed in this context',
      3,
    ],
    ['a: b: c\n', 'yaml: mapping values are not allowed in this context', 1],
    ['a: b\n\tc: d\n', 'yaml: line 2: found a tab character that violates indentation', 2],
    ['a: [1, 2\nb: c\n', "yaml: line 1: did not find expected ',' or ']'", 2],
    ['a: b\nc: [curl, http://d/?e=f]\n', "yaml: line 1: did not find expected ',' or ']'", 2],
    ['a: b\nc: {d: e?f}\n', "yaml: line 1: did not find expected ',' or '}'", 2],
    ['a: "x\nb: c\n', 'yaml: line 3: found unexpected end of stream', 3],
    ['- a\nb: c\n', "yaml: line 1: did not find expected '-' indicator", 2],
    ['a:\n  - b\n c\n', 'yaml: line 2: did not find expected key', 3],
    ['x: 1\n- a\n', 'yaml: line 1: did not find expected key', 2],
    ['a: b\nc: @x\n', 'yaml: line 2: found character that cannot start any token', 2],
    ['a: b\nc: *x\n', "yaml: unknown anchor 'x' referenced", 2],
    ['a: b\nc\nd: e\n', "yaml: line 3: could not find expected ':'", 2],
  ])("%j is rejected with kubectl's message", (text, message, line) => {
    expect(errorOf(text)).toEqual({ index: 0, line, message: `error converting YAML to JSON: ${message}` })
  })

  it('that is not an object is rejected', () => {
    expect(errorOf('[1, 2]\n')?.message).toBe(
      'json: cannot unmarshal array into Go value of type unstructured.detector',
    )
  })

  it('does not prevent reading the other documents in its file', () => {
    const { documents, errors } = readManifests('kind: A\n---\na: [\n---\nkind: C\n')
    expect([documents.map(({ index }) => index), errors.map(({ index }) => index)]).toEqual([[0, 2], [1]])
  })
})

it.each([
  ['quotes in a block scalar', `a: |\n${'  {"k": "v"}\n'.repeat(20_000)}`],
  ['commas and dashes in a string', `a: "${'-,'.repeat(300_000)}"`],
  ['unclosed brackets in a block scalar', `a: |\n${'  \\e[0m\n'.repeat(2000)}`],
  ['documents', 'a: 1\n---\n'.repeat(3000)],
])('reads a file with many %s', (_, text) => {
  expect(errorOf(text)).toBeUndefined()
})

it.each([
  ['1,500,000 tokens', `a: [${'1,'.repeat(800_000)}]`],
  ['10,000 documents', '---\n'.repeat(10_001)],
])('names the limit of %s', (limit, text) => {
  expect(errorOf(text)?.message).toContain(`the file exceeds the limit of ${limit}`)
})

describe('a hostile manifest is rejected', () => {
  const nested = 'a: &a [x, x, x, x, x, x, x, x, x]\n'
  const bomb = `${nested}${[...'bcdefghi'].map((name, i) => `${name}: &${name} [${Array(9).fill(`*${'abcdefghi'[i]}`).join(', ')}]\n`).join('')}`
  it.each([
    ['an alias bomb', bomb, /excessive aliasing/],
    ['deep nesting', `${'['.repeat(5000)}${']'.repeat(5000)}`, /max depth/],
    ['deep mappings', Array.from({ length: 300 }, (_, i) => `${' '.repeat(i)}a:\n`).join(''), /max depth/],
    ['deep block sequences', `${'- '.repeat(5000)}a`, /max depth/],
    ['a huge file', 'a'.repeat(9_000_001), /limit of 9,000,000 characters/],
    ['an anchor within itself', 'a: &a [*a]\n', /unknown anchor|excessive|depth/],
  ])('%s', (_, text, message) => {
    expect(errorOf(text)?.message).toMatch(message)
  })
})
