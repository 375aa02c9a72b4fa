// Replays mistaken manifests that a real API server has judged.
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { TestRun } from '../playground/saved/testing/test-run.ts'

type Step = { mistake: string; manifest: object; stdout: string; stderr: string; exitCode: number }

const { setup, steps } = JSON.parse(readFileSync('workers/apis/testdata/mistakes-1.34.3.json', 'utf8')) as {
  setup: object[]
  steps: Step[]
}

/** Where the output differs from the recording's, and what it must contain instead. */
const differences: Readonly<Record<string, { has: string; exitCode?: number }>> = {
  // Changed since 1.34.
  'Pod: metadata.labels={a/b/c: d}': { has: 'a valid label key must' },
  'Job: metadata.name=a123456789a123456789a123456789a123456789a123456789a123456789a12345': {
    has: 'no more than 63 bytes',
  },
  'Job: U C.image=alpine': { has: 'field is immutable' },
  'HorizontalPodAutoscaler: spec.minReplicas=0': {
    has: 'is invalid: spec.metrics: Forbidden: must specify at least one Object',
  },
  'Pod: P.hostPID=true ; P.shareProcessNamespace=true': {
    has: 'is invalid: spec.shareProcessNamespace: Invalid value: true',
  },
  // The token volume has four more fields, which move the hunk.
  'Pod: U C.env=[{name: A, value: b}]': {
    has: '@@ -110,7 +110,13 @@\n     }\n    ],\n    "EnvFrom": null,\n-   "Env": null,',
  },
  'StatefulSet: U spec.volumeClaimTemplates.0.spec.resources.requests.storage=2Gi': {
    has: 'spec.volumeClaimTemplates: Invalid value: [{"name":"data","Spec":',
  },
  'StatefulSet: U spec.serviceName=b': { has: 'spec.serviceName: Invalid value: "b": field is immutable' },
  'NetworkPolicy: spec.ingress.0.ports=[{port: 90, endPort: 80}]': {
    has: 'endPort: Invalid value: 80: must be greater',
  },
  'RoleBinding: U roleRef.name=b': { has: '"Name":"b"}: field is immutable' },
  'Service: metadata.name=web.svc': { has: 'must not contain dots' },
  'Ingress: I.backend.service.name=web.other': { has: 'must not contain dots' },
  // The real server rejects this only outside a dry run.
  'Service: spec.type=NodePort ; spec.ports.0.nodePort=8080': { has: 'not in the valid range', exitCode: 1 },
  // Declared as unsupported.
  'PersistentVolume: spec.mountOptions=[hard]': { has: 'spec.mountOptions[0] has no effect' },
  'Pod: C.volumeDevices=[{name: v, devicePath: /dev/x}] ; P.volumes=[{name: v}]': {
    has: 'a block device is not supported',
  },
  // The same fault in other words, or with its value printed differently.
  'Pod: P.volumes=[{name: v, projected: {sources: [{secret: {name: a}, configMap: {name: b}}]}}]': {
    has: 'may not specify more than 1 volume type',
  },
  'Deployment: U C.env=[{name: A, value: 5}]': { has: 'cannot convert int64 to string' },
  'Deployment: U C.imagepullpolicy=Always': {
    has: 'strict decoding error: unknown field "spec.template.spec.containers[0].imagepullpolicy"',
  },
  'Deployment: U C.resources={limits: {memory: 1GB}}': { has: 'quantities must match' },
  'StatefulSet: spec.updateStrategy={type: OnDelete, rollingUpdate: {partition: 1}}': {
    has: "only allowed for updateStrategy 'RollingUpdate'",
  },
  'Job: spec.selector={matchLabels: {app: a}} ; spec.template.metadata={labels: {app: a}}': {
    has: 'not auto-generated',
  },
  'Job: spec.template.metadata={labels: {job-name: other}}': { has: "must be 'web'" },
  'CronJob: spec.schedule="@every 1d"': { has: 'failed to parse duration' },
  'Service: spec.type=NodePort ; spec.ports=[{name: a, port: 80, nodePort: 30001},{name: b, port: 81, nodePort: 30001}]':
    { has: 'spec.ports[1].nodePort' },
  'Secret: U data.a=password1': { has: 'illegal base64 data at input byte 8' },
}

it('gives each recorded mistake the verdict and the output of the real server', async () => {
  const run = await TestRun.start(0)
  const apply = (manifest: object, flags = ''): Promise<string> =>
    run.sh(`kubectl apply ${flags} -f - 2>&1 <<'END' | cat\n${JSON.stringify(manifest)}\nEND\necho "exit $PIPESTATUS"`)
  for (const object of setup) expect(await apply(object)).toContain('exit 0')
  expect(steps).toHaveLength(431)
  for (const { mistake, manifest, stdout, stderr, exitCode } of steps) {
    const output = await apply(manifest, '--dry-run=server')
    const known = differences[mistake]
    if (known) {
      expect.soft(output, mistake).toContain(known.has)
      expect.soft(output, mistake).toContain(`exit ${known.exitCode ?? exitCode}`)
    } else expect.soft(output, mistake).toBe(`${stderr}${stdout}exit ${exitCode}`)
  }
}, 300_000)
