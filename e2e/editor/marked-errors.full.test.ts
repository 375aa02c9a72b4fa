import { beforeAll, expect, it } from 'vitest'
import { isAccepted, judgeErrors } from '#src/features/manifest-editor/errors/judge-errors.ts'
import { editorChecksText } from '#src/i18n/panels/editor-checks.ts'
import type { DocumentFacts } from '#workers/contract/drafts.ts'
import { TestRun } from '#workers/playground/saved/testing/test-run.ts'
import { manifestsUnder } from './manifest-corpus.ts'
import { openSchemaChecker } from './schema-checker.ts'

type Errors = { readonly line: number; readonly message: string }[]

let run: TestRun
let check: ReturnType<typeof openSchemaChecker>
beforeAll(async () => {
  run = await TestRun.start(1)
  check = openSchemaChecker()
}, 180_000)

/** `bySchema` is what the editor marks where it does not ask the server. */
async function judge(text: string): Promise<{ documents: readonly DocumentFacts[]; marked: Errors; bySchema: Errors }> {
  const { documents } = await run.api.drafts({ files: [{ id: 'a', text }], forApply: true })
  const evidence = { lines: text.split(/\r?\n/), findings: await check(text) }
  const errors = (verdicts: readonly DocumentFacts[]): Errors =>
    (judgeErrors({ ...evidence, documents: verdicts }, editorChecksText.en) ?? []).map(
      ({ startLineNumber: line, message }) => ({ line, message }),
    )
  return { documents, marked: errors(documents), bySchema: errors([]) }
}

it.each([
  ['public/manifests', 100],
  ['public/lessons', 150],
  ['examples', 1],
  ['e2e/released', 50],
  ['cli/conformance/testdata', 350],
])('marks every rejected document in %s, and no accepted one', async (directory, minAccepted) => {
  const wrong: string[] = []
  let accepted = 0
  for (const [text, path] of manifestsUnder(directory)) {
    // Most of their namespaces do not exist here.
    const { documents, marked, bySchema } = await judge(text.replaceAll(/\bnamespace: [\w-]+/g, 'namespace: default'))
    // A repeated key is invalid YAML, although kubectl takes its last value.
    const objections = bySchema.filter(({ message }) => message !== editorChecksText.en.duplicateKey)
    for (const [index, { line, endLine, status }] of documents.entries()) {
      const end = Math.min(endLine, (documents[index + 1]?.line ?? Infinity) - 1)
      const own = (errors: Errors): Errors => errors.filter((one) => line <= one.line && one.line <= end)
      if (status.type === 'rejected' && own(marked).length === 0) wrong.push(`${path}: unmarked: ${status.message}`)
      if (!isAccepted(status)) continue
      accepted++
      wrong.push(...own([...marked, ...objections]).map(({ message }) => `${path}: ${message}`))
    }
  }
  expect(wrong).toEqual([])
  expect(accepted).toBeGreaterThanOrEqual(minAccepted)
})

const object = (apiVersion: string, kind: string, rest = ''): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: a}\n${rest}\n`
const pod = (...fields: string[]): string =>
  object('v1', 'Pod', ['spec:\n  containers:\n  - name: a', 'image: nginx', ...fields].join('\n    '))

it.each([
  object('apps/v1', 'StatefulSet', 'spec: {selector: {}, template: {}, volumeClaimTemplates: [{metadata: {name: a}}]}'),
  object('autoscaling/v1', 'HorizontalPodAutoscaler', 'spec: {targetCPUUtilizationPercentage: 50}'),
  object('events.k8s.io/v1', 'Event', 'note: a'),
  object('gateway.networking.k8s.io/v1', 'HTTPRoute'),
  object('serving.knative.dev/v1', 'Service', 'spec: {template: {}}'),
  object('v1', 'PodList', 'items: []'),
  `---\n${pod('env:', 'args: &unused []')}---\n# nothing\n`,
  '',
  '\n',
])('the schema has no objection to %j', async (text) => {
  expect((await judge(text)).bySchema).toEqual([])
})

it.each(['tty: yes', 'imagePullPolicy: ""', 'image: httpd'])('the server overrules the schema on %s', async (field) => {
  const { marked, bySchema } = await judge(`${pod(field)}---\nkind: Pod\n`)
  expect(bySchema).toHaveLength(2)
  expect(marked).toEqual([{ line: 10, message: 'Missing required field apiVersion.' }])
})

it.each([
  [pod('comand: []', 'arg: []'), /^8 Unknown field comand.\n9 Unknown field arg.$/],
  [pod('tty: yes', 'ports: [{containerPort: http}]'), /^9 This must be an integer.$/],
  [pod('resources: {limits: {memory: 1GB}}'), /^8 A quantity is/],
  [pod('imagePullPolicy: Maybe'), /^8 This must be one of/],
  [pod('ports: [{name: a}]'), /^8 Missing required field containerPort.$/],
  [pod('env: [{name: A, value: yes}]'), /^8 .*cannot unmarshal bool/],
  [pod('ports: [{containerPort: 70000}]'), /^8 .*must be between 1 and 65535/],
  [`${pod('args: [a')}---\n${pod()}`, /^\d Flow sequence/],
  [object('v1', 'Deployment', 'spec: {selector: {}, template: {}}'), /^1 This kind requires apiVersion apps\/v1.$/],
  [object('rbac.k8s.io/v1', 'Role'), /^1 This kind requires apiVersion rbac.authorization.k8s.io\/v1.$/],
  [object('networking.k8s.io/v1beta1', 'Ingress'), /^1 This kind requires apiVersion networking.k8s.io\/v1.$/],
  [
    object('extensions/v1beta1', 'Deployment', 'spec: {selector: {}, template: {}}'),
    /^1 This kind requires apiVersion apps\/v1.$/,
  ],
  [object('v1', 'Servce'), /^2 Unknown kind/],
])('marks the mistake in %j', async (text, expected) => {
  expect((await judge(text)).marked.map(({ line, message }) => `${line} ${message}`).join('\n')).toMatch(expected)
})
