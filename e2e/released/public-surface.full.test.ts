// Compares the public names, and the shapes of results and events, with those that each release recorded. The player needs a
// browser, and so has released-player.spec.ts.
import { readFileSync } from 'node:fs'
import { expect, it, onTestFinished, vi } from 'vitest'
import { puzzleSection } from '../../cli/lessons/bundle-built-in.ts'
import { lessonsIn } from '../../cli/lessons/lesson-directory.ts'
import { createCluster } from '../../cli/node-sdk.ts'
import { invoke, temporaryDirectory } from '../../cli/testing/invoke.ts'
import { allParts, aspects } from '../../common/lesson/parts.ts'
import { lessonKeys, pageKeys } from '../../common/lesson/read-lesson.ts'
import { moveNames } from '../../common/lesson/read-step-keys.ts'
import { viewSyntax } from '../../common/lesson/view-name.ts'
import { topologyKinds } from '../../common/recording/topologies.ts'
import { verbs } from '../../embed/protocol.ts'
import { causes } from '../../workers/playground/problems/causes/table.ts'
import { lostSinceRelease, shapeOf } from './released-surface.ts'

/** Each declared type, with its fields, methods and string values. */
function sdkNames(): string[] {
  const declarations = readFileSync('workers/sdk/api.ts', 'utf8')
    .replace(/\/\*.*?\*\//gs, '')
    .split(/^export type /m)
  return declarations.slice(1).flatMap((text) => {
    const [type = ''] = text.split(' ')
    return [
      type,
      ...(text.match(/(?<!\(|, )\b\w+(\??:|\()|'[\w-]+'/g) ?? []).map((name) => `${type} ${name.replace(/[:(]$/, '')}`),
    ]
  })
}

/** The changelog names these. What they noted now fails, or is in the report's coverage. */
const removedNotes = `etcd-listen-address ingress-ready-label missing-apt-key no-shell-in-image pod-limit-exceeded
  static-pod-reference unchecked-ssh-key unfollowed-redirect unpublished-chart-version unverified-server
  stand-in-assumptions`.split(/\s+/)

it('keeps every released name', async () => {
  const names: Record<string, readonly string[]> = {
    aspect: aspects,
    cause: [...Object.keys(causes), ...removedNotes],
    lesson: [...lessonsIn('public/lessons').map(({ id }) => id), ...puzzleSection().lessons.map(({ key }) => key)],
    'lesson key': lessonKeys.split(' '),
    move: moveNames,
    'page key': pageKeys.split(' '),
    part: allParts,
    sdk: sdkNames(),
    topology: topologyKinds,
    verb: verbs,
    view: viewSyntax,
  }
  for (const command of ['--version', 'serve', 'run', 'check', 'simulate', 'lesson', 'export', 'render'])
    names[command === '--version' ? 'flag' : `flag of ${command}`] =
      (await invoke(`${command} --help`)).stdout.match(/(?<![\w-])--?[a-zA-Z][\w-]*/g) ?? []
  const lines = Object.entries(names).flatMap(([group, all]) => all.map((name) => `${group}: ${name}`))
  // Only the converters know the names of behavior changes.
  expect(lostSinceRelease('names', lines).filter((line) => !line.startsWith('behavior change:'))).toEqual([])
})

const pod = (name: string, container: string, spec = ''): string =>
  `apiVersion: v1\nkind: Pod\nmetadata: { name: ${name}, labels: { app: ${name} } }\nspec: { containers: [{ name: main, ${container} }], ${spec} }`
const shop = `${pod('shop', 'image: nginx:1.27')}
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec: { selector: { app: shop }, ports: [{ port: 80 }] }`
/** Gives a report each kind of finding. */
const files = {
  'empty.yaml': '',
  'app.yaml': [
    shop,
    pod(
      'hidden',
      'image: nginx:1.27, volumeMounts: [{ name: a, mountPath: /etc/nginx }]',
      'volumes: [{ name: a, emptyDir: {} }]',
    ),
    pod('listed', 'image: example.com/api:1, envFrom: [{ secretRef: { name: keys } }]'),
    pod('noted', 'image: bitnami/nginx:1.25'),
    pod('unlisted', 'image: nginx:1.27, envFrom: [{ configMapRef: { name: settings } }]'),
    pod('accepted', 'image: nginx:1.27', 'nodeSelector: { disk: ssd }'),
    pod('gap', 'image: node:22-alpine, command: [node, -e, require("inspector").open()]'),
    pod(
      'db',
      'image: postgres:17, env: [{ name: POSTGRES_PASSWORD, value: a }], volumeMounts: [{ name: a, mountPath: /data }]',
      'volumes: [{ name: a, persistentVolumeClaim: { claimName: data } }]',
    ),
    'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: { name: data }\nspec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }',
  ].join('\n---\n'),
  'cluster.yaml': `apiVersion: wheelhouse/v1
kind: ClusterDescription
secrets: [keys]
accept: [{ cause: node-selector, reason: The node comes later. }]`,
}

it('keeps the shapes of the results and events of the SDK and of check --json', async () => {
  const onNoEffect = vi.fn()
  const onProgress = vi.fn()
  const results: Record<string, unknown> = {}
  const cluster = await createCluster({ nodes: 1, onNoEffect, onTrace: (entry) => void (results['onTrace'] = entry) })
  onTestFinished(() => cluster.close())
  results['apply'] = await cluster.apply(shop)
  results['exec'] = await cluster.exec('kubectl wait pod/shop --for=condition=Ready')
  const traffic = await cluster.sendTraffic('service/shop')
  await cluster.advance('2s')
  const totals = await traffic.stop()
  // The keys of `causes` are data.
  results['traffic'] = { ...totals, causes: totals.causes && {} }
  results['rehearse'] = await cluster.rehearse({ scenarios: ['drain'] })
  await cluster.install(
    Object.entries(files).map(([file, content]) => ({ file, content })),
    { onProgress },
  )
  results['report'] = await cluster.report({ settle: true })
  const problems = await cluster.problems()
  const check = JSON.parse((await invoke('check --json --nodes 1', [temporaryDirectory(files)])).stdout)
  Object.assign(results, {
    problems,
    check,
    onNoEffect: onNoEffect.mock.calls.flat(),
    onProgress: onProgress.mock.calls.flat(),
    nowMs: cluster.nowMs,
    replayed: cluster.replayed,
    objects: (await cluster.objects())
      .filter(({ kind }) => kind === 'ServiceAccount')
      .map(({ apiVersion, kind, metadata: { name, namespace } }) => ({
        apiVersion,
        kind,
        metadata: { name, namespace },
      })),
    addMachine: await cluster.addMachine({ zone: 'a', labels: { a: 'b' }, taints: ['a=b:NoSchedule'] }),
    updateMachine: await cluster.updateMachine('worker-1', { zone: 'b' }),
    machines: await cluster.machines(),
    save: await cluster.save(),
    listen: await cluster.listen(),
  })
  expect(
    lostSinceRelease(
      'results',
      Object.entries(results).flatMap(([name, value]) => shapeOf(name, value)),
    ),
  ).toEqual([])

  // Release 0.6.0 gave the symptom as the cause.
  for (const found of [problems, check.problems as typeof problems])
    expect(found.filter(({ symptom }) => symptom)).toMatchObject([
      { cause: 'hidden-file', symptom: { cause: 'crash-loop', object: 'Pod/default/hidden' } },
    ])
})
