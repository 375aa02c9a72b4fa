import { badReleaseImages } from '#common/states/bad-releases.ts'
import type { ActionText } from '#src/i18n/explain/actions.ts'
import type { ReadonlyMirror } from '#src/state/cluster/cluster-store.ts'
import type { ObjectView } from '#workers/contract/views.ts'
import type { ActionRows, DirectAction } from '../direct-action.ts'
import { kubectl, resourceOf, selectorOf, variablesOf } from './command-line.ts'

/** The default of Kubernetes. */
const cpuTarget = '80%'

/** `requested` is a replica count that the cluster does not show yet. */
export function workloadActions(
  object: ObjectView,
  cluster: ReadonlyMirror,
  text: ActionText,
  requested?: number,
): ActionRows {
  const { uid, kind, name, namespace, replicas, workload } = object
  if (!workload) return []
  const { containers, isSuspended } = workload
  const resource = resourceOf(object)
  const siblings = (plural: string): ObjectView[] =>
    (cluster.byPlural.get(plural) ?? [])
      .flatMap((one) => cluster.objects.get(one) ?? [])
      .filter((one) => one.namespace === namespace)
  const isLinkedFrom = (plural: string): boolean => siblings(plural).some(({ links }) => links?.includes(uid))
  const desired = requested ?? replicas?.desired ?? 0
  const isScalable = replicas !== undefined && kind !== 'DaemonSet'
  const hasRollouts = /^(Deployment|StatefulSet|DaemonSet)$/.test(kind)
  const revisions = siblings(kind === 'Deployment' ? 'replicasets' : 'controllerrevisions').filter(
    ({ owner }) => owner === uid,
  )
  const scale = (way: 'fewer' | 'more', symbol: string, count: number): DirectAction => ({
    name: way,
    label: text[way],
    symbol,
    isMain: true,
    isDisabled: count === desired,
    replicas: count,
    line: kubectl(object, 'scale', resource, `--replicas=${count}`),
  })
  const freeName = (plural: string, stem: string): string => {
    const taken = new Set(siblings(plural).map((one) => one.name))
    let count = 1
    while (taken.has(`${stem}-${count}`)) count++
    return `${stem}-${count}`
  }
  return [
    isScalable && scale('fewer', '−', Math.max(0, desired - 1)),
    isScalable && scale('more', '+', desired + 1),
    kind === 'CronJob' && {
      name: 'run',
      label: text.runNow,
      isMain: true,
      line: kubectl(object, 'create', 'job', freeName('jobs', `${name}-manual`), `--from=${resource}`),
    },
    kind === 'CronJob' && {
      name: 'suspend',
      label: isSuspended ? text.resume : text.suspend,
      isMain: true,
      line: kubectl(object, 'patch', resource, '-p', JSON.stringify({ spec: { suspend: !isSuspended } })),
    },
    ...(kind === 'Job' ? [] : containers).map((container, index) => ({
      name: `image ${container.name}`,
      label: containers.length > 1 ? text.setImageOf(container.name) : text.setImage,
      isMain: hasRollouts && index === 0,
      prompt: {
        label: text.imageOf(container.name),
        initial: container.image,
        choices: {
          label: text.badRelease,
          items: [
            { label: text.badReleases.missing, value: badReleaseImages.missing },
            { label: text.badReleases.crashes, value: badReleaseImages.crashes },
            {
              label: text.badReleases[container.isProbed ? 'neverReady' : 'neverListens'],
              value: badReleaseImages.neverReady,
            },
            { label: text.badReleases.errors, value: badReleaseImages.errors },
          ],
        },
        lineOf: (image: string) => kubectl(object, 'set', 'image', resource, `${container.name}=${image.trim()}`),
      },
    })),
    hasRollouts && {
      name: 'undo',
      label: text.rollBack,
      isDisabled: revisions.length < 2,
      isMain: true,
      line: kubectl(object, 'rollout', 'undo', resource),
    },
    hasRollouts && { name: 'restart', label: text.restart, line: kubectl(object, 'rollout', 'restart', resource) },
    hasRollouts && {
      name: 'env',
      label: text.setEnv,
      prompt: {
        label: text.env,
        initial: 'GREETING=Hello',
        lineOf: (variables) => kubectl(object, 'set', 'env', resource, ...variablesOf(variables)),
      },
    },
    isScalable &&
      kind !== 'StatefulSet' &&
      object.owner === '' &&
      !isLinkedFrom('services') && {
        name: 'expose',
        label: text.expose,
        prompt: {
          label: text.port,
          initial: String(containers.find(({ port }) => port)?.port ?? 80),
          lineOf: (port) => kubectl(object, 'expose', resource, `--port=${port.trim()}`, '--type=NodePort'),
        },
      },
    isScalable &&
      object.owner === '' &&
      !isLinkedFrom('horizontalpodautoscalers') && {
        name: 'autoscale',
        label: text.autoscale,
        prompt: {
          label: text.maxPods,
          initial: String(Math.max(5, 2 * desired)),
          second: { label: text.cpuTarget, initial: cpuTarget },
          lineOf: (max, target = cpuTarget) =>
            kubectl(
              object,
              'autoscale',
              resource,
              '--min=1',
              `--max=${max.trim()}`,
              `--cpu=${target.trim().replace(/^\d+$/, '$&%')}`,
            ),
        },
      },
    kind === 'Deployment' &&
      !isLinkedFrom('poddisruptionbudgets') && {
        name: 'budget',
        label: text.addBudget,
        line: kubectl(object, 'create', 'pdb', name, `--selector=${selectorOf(object)}`, '--max-unavailable=1'),
      },
  ]
}
