// For every stored kind and a custom one: Edit YAML does what its text says, and the status agrees with Apply.
import fc from 'fast-check'
import { beforeAll, describe, expect, it } from 'vitest'
import { jsonEqual } from '../../apimachinery/json-equal.ts'
import { at, isObject, type JsonObject, stringAt } from '../../apimachinery/json-value.ts'
import { withAt } from '../../apimachinery/with-at.ts'
import { printManifest } from '../../apimachinery/yaml-printer.ts'
import { kinds } from '../../apis/kinds.ts'
import { plainObject } from '../../apis/testing/plain-objects.ts'
import type { ObjectEdit } from '../../contract/documents.ts'
import { caseCount } from '../../simulation/testing/soak.ts'
import type { FieldPath } from './insert-field.ts'
import { manifestsOf } from './sections.ts'
import { EditorRun } from './testing/editor-run.ts'

const run = new EditorRun()
const widgets = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: gadgets.shop.test}, spec: {
  group: shop.test, scope: Namespaced, names: {plural: gadgets, kind: Gadget}, versions: [{name: v1, served: true, storage: true,
  schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, required: [color], properties: {
    size: {type: integer, minimum: 1, default: 2},
    color: {type: string, x-kubernetes-validations: [{rule: self == oldSelf}]},
    parts: {type: array, items: {type: object, properties: {name: {type: string}, count: {type: integer, default: 1}}}}}}}}}}]}}`
const gadget = (index: number): JsonObject => ({
  apiVersion: 'shop.test/v1',
  kind: 'Gadget',
  metadata: { name: `x${index}` },
  spec: { size: 3, color: 'red', parts: [{ name: 'a' }] },
})
// Events have neither Edit YAML nor a status.
const samples = [
  ...kinds
    .filter(({ isVirtual, kind, verbs }) => !isVirtual && kind !== 'Event' && verbs.includes('patch'))
    .map((kind) => [`${kind.kind} ${kind.version}`, (index: number): JsonObject => plainObject(kind, index)] as const),
  ['a custom resource', gadget] as const,
]

beforeAll(async () => {
  await run.boot()
  await run.apply(`# A custom kind\n${widgets}`)
  // Without controllers, only Apply changes an object.
  await run.sh(
    `sleep 10; ssh control-plane sudo rm /etc/kubernetes/manifests/kube-{controller-manager,scheduler}.yaml; sleep 40`,
  )
}, 120_000)

/** Every field but those that identify the object. */
function pathsOf(value: unknown, path: FieldPath = []): FieldPath[] {
  const entries = Array.isArray(value) ? [...value.entries()] : Object.entries(isObject(value) ? value : {})
  return entries
    .flatMap(([key, one]) => [[...path, key], ...pathsOf(one, [...path, key])])
    .filter((one) => !/^(apiVersion|kind|metadata(\.name|\.namespace)?)$/.test(one.join('.')))
}

function pick(object: JsonObject, position: number): FieldPath {
  // The API server itself maintains a finalizer on a ServiceCIDR.
  const paths = pathsOf(object).filter((path) => object['kind'] !== 'ServiceCIDR' || path[1] !== 'finalizers')
  return paths[position % paths.length] ?? []
}

function changed(value: unknown, [key, ...rest]: FieldPath, leaf: unknown): unknown {
  if (key === undefined) return leaf
  const inner = changed(at(value, key), rest, leaf)
  if (!Array.isArray(value)) return withAt(value, [String(key)], inner)
  return inner === undefined ? value.toSpliced(Number(key), 1) : value.with(Number(key), inner)
}

async function get(manifest: JsonObject): Promise<JsonObject> {
  return JSON.parse(
    await run.sh(`sleep 0.1; kubectl get -o json -f - 2>/dev/null <<'EOF'\n${printManifest(manifest)}EOF`),
  ).items[0]
}

/** Without what every write changes. */
async function stored(manifest: JsonObject): Promise<JsonObject> {
  const object = await get(manifest)
  return [
    ['status'],
    ['metadata', 'resourceVersion'],
    ['metadata', 'generation'],
    ['metadata', 'annotations', 'kubectl.kubernetes.io/last-applied-configuration'],
  ].reduce((rest, path) => withAt(rest, path, undefined), object)
}

/** Returns whether Apply accepted it. */
async function expectAgreement(manifest: JsonObject, draft: unknown, edit?: ObjectEdit): Promise<boolean> {
  const text = printManifest(draft)
  const [before, status] = [await stored(manifest), await run.statusOf(text, edit)]
  const { isRejected, message } = await run.apply(text, { edit })
  const expected = isRejected
    ? /rejected/
    : jsonEqual(before, await stored(manifest))
      ? /same|outdated/
      : /edited|drifted/
  expect(status?.type, `${text}${message}\n${JSON.stringify(status)}`).toMatch(expected)
  return !isRejected
}

const oddText = fc.constantFrom('0o14', '1e3', 'no', '~', '2026-01-01', '$(HOST)', ' a: #b\n\n', '1_000', '=', '안녕')
const mutation = fc.record({
  position: fc.noBias(fc.nat()),
  value: fc.constantFrom<unknown>(
    undefined,
    undefined,
    null,
    '',
    'other',
    'Not valid!',
    -1,
    7,
    true,
    [],
    {},
    { typo: 1 },
  ),
})

describe.each(samples.map(([name, sample], seed) => ({ name, sample, seed })))('$name', ({ sample, seed }) => {
  let count = 0
  const next = (note: string): JsonObject => {
    const object = sample(++count)
    const own = { labels: { tier: 'web' }, annotations: { note }, finalizers: ['example.com/hold'] }
    // Two versions of a kind share their names.
    const name = stringAt(object, 'metadata', 'name').replace(/^x/, `x${seed}-`)
    return { ...object, metadata: { name, ...own } }
  }
  const open = async (manifest: JsonObject): Promise<readonly [ObjectEdit, JsonObject]> => {
    const edit = await run.editYaml(stringAt(await stored(manifest), 'metadata', 'uid'))
    return [edit, manifestsOf(edit.original)[0]?.value ?? {}]
  }
  const options = { seed, numRuns: caseCount({ normal: 3, soak: 40 }), endOnFailure: true }

  it(
    'is unchanged by its own text, and loses a deleted field',
    () =>
      fc.assert(
        fc.asyncProperty(oddText, mutation, async (note, { position }) => {
          const manifest = next(note)
          expect(await run.sh(`kubectl create -f - <<'EOF'\n${printManifest(manifest)}EOF`)).toMatch(/created$/)
          const [before, [edit, shown]] = [await stored(manifest), await open(manifest)]
          expect(at(shown, 'metadata', 'annotations', 'note')).toBe(note)
          expect(await run.statusOf(edit.original, edit)).toEqual({ type: 'same' })
          expect((await run.apply(edit.original, { edit })).message).toMatch(/unchanged$/)
          expect(await stored(manifest)).toEqual(before)

          const path = pick(shown, position)
          const draft = changed(shown, path, undefined)
          if (!(await expectAgreement(manifest, draft, edit))) return
          const left = at((await open(manifest))[1], ...path)
          if (jsonEqual(left, at(draft, ...path))) return
          // What is left must be a default: the server also fills it in when the object is replaced without it.
          const without = printManifest(changed(await get(shown), path, undefined))
          expect(await run.sh(`kubectl replace -f - <<'EOF'\n${without}EOF`)).toMatch(/replaced$/)
          expect(at((await open(manifest))[1], ...path), path.join('.')).toEqual(left)
        }),
        options,
      ),
    300_000,
  )

  it(
    'has the status that Apply confirms, when it is new, applied again and edited',
    () =>
      fc.assert(
        fc.asyncProperty(mutation, mutation, async (first, second) => {
          const manifest = next('note')
          const draft = changed(manifest, pick(manifest, first.position), first.value)
          const text = printManifest(draft)
          const status = await run.statusOf(text)
          const { isRejected, message } = await run.apply(text, { dryRun: true })
          expect(status?.type, text + message + JSON.stringify(status)).toBe(isRejected ? 'rejected' : 'new')

          await run.apply(printManifest(manifest))
          if (await expectAgreement(manifest, draft)) expect(await run.revertsOf(text), text).toEqual([])
          const [edit, shown] = await open(manifest)
          await expectAgreement(manifest, changed(shown, pick(shown, second.position), second.value), edit)
        }),
        options,
      ),
    300_000,
  )

  it('has a status without any one of its fields', async () => {
    const manifest = next('note')
    await run.apply(printManifest(manifest))
    const [edit, shown] = await open(manifest)
    for (const path of pathsOf(shown).filter(([first]) => first !== 'metadata')) {
      const status = await run.statusOf(printManifest(changed(shown, path, undefined)), edit)
      expect(status?.type, path.join('.')).toMatch(/same|edited|rejected/)
    }
  })
})
