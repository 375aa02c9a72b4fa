// Containers that do not start or do not stay up. One finding covers the pods of a workload that fail in the same way.

import { parseNotSupported } from '#workers/apimachinery/not-supported.ts'
import { isPodReady } from '#workers/apis/core/pod/conditions.ts'
import type { ContainerStatus, Pod } from '#workers/apis/core/types.ts'
import { containersOf, isOutdated } from '../apps.ts'
import type { PullFault } from '../causes/containers.ts'
import { effectText } from '../causes/effect-text.ts'
import { because } from '../causes/table.ts'
import { type ContainerCause, failureOfSubject, nonRootField, type Subject, subjectName } from '../container-subject.ts'
import { mountFault, serviceLink } from '../exit-causes.ts'
import { lacksCommandFlag } from '../failure-basis.ts'
import { describeCommand, type Finding, keyFor, keyText, kubectl } from '../finding.ts'
import { missingObject } from '../missing-object.ts'
import { isMisspelledImage } from '../official-images.ts'
import type { Survey } from '../survey.ts'
import { sharedClaim } from './claims.ts'
import { failingLiveness, failingReadiness } from './probes.ts'

type Exit = NonNullable<NonNullable<ContainerStatus['state']>['terminated']>

const stuckInitMs = 90_000
const stuckCreatingMs = 20_000
/** A container that ran for longer than this before it exited is not in a loop. */
const longRunMs = 300_000

export function containerProblems(survey: Survey): Iterable<Finding> {
  return examine(survey, (subject) => notStarting(subject) ?? restarting(subject))
}

/** Containers that run but wait. They come after the detectors of what they may be waiting for. */
export function waitingProblems(survey: Survey): Iterable<Finding> {
  return examine(survey, (subject) => stuckInit(subject) ?? failingReadiness(subject))
}

function* examine(survey: Survey, causeOf: (subject: Subject) => ContainerCause | undefined): Iterable<Finding> {
  for (const app of survey.apps)
    for (const pod of app.pods) {
      const { phase, initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {}
      if (!pod.spec.nodeName || phase === 'Succeeded' || phase === 'Failed' || survey.explained.has(pod)) continue
      const statuses = [...initContainerStatuses, ...containerStatuses]
      if (isPodReady(pod) && statuses.every(({ restartCount }) => restartCount === 0)) continue
      for (const placed of containersOf(pod.spec)) {
        const status = statuses.find(({ name }) => name === placed.container.name)
        const subject = status && { ...placed, survey, app, pod, status }
        const cause = subject && causeOf(subject)
        if (!cause) continue
        yield {
          object: keyFor(app.object),
          subject: `${keyText(keyFor(app.object))} ${placed.container.name}`,
          command: describeCommand(pod),
          pods: [pod],
          container: placed.container.name,
          ...cause,
          ...(isOutdated(app.object, pod) && { advice: effectText.outdatedPod(pod.metadata.name) }),
          field: `${app.specField}.${cause.podField ?? [placed.field, cause.field].filter(Boolean).join('.')}`,
        }
        // What keeps the pod from being set up is reported once, not for each container.
        if (cause.cause === 'set-up-failed') break
      }
    }
}

function notStarting(subject: Subject): ContainerCause | undefined {
  const { survey, pod, container, status } = subject
  const { reason = '', message = '' } = status.state?.waiting ?? {}
  // The image of a volume fails with the same reasons. Only the kubelet's messages quote it as the pod does.
  const quoting =
    reason === 'ErrImagePull' ? survey.lastEvent(pod, /^Failed$/, /^Failed to pull image/)?.message : message
  const volume = pod.spec.volumes?.findIndex(({ image }) => image && quoting?.includes(`"${image.reference}"`)) ?? -1
  const image = pod.spec.volumes?.[volume]?.image?.reference ?? container.image ?? ''
  const ofImage = {
    field: 'image',
    ...(volume >= 0 && { podField: `volumes[${volume}].image` }),
    evidence: message,
    subject: image,
  }
  switch (reason) {
    case 'InvalidImageName':
      return {
        ...ofImage,
        ...because('invalid-image', { image }),
      }
    case 'ErrImageNeverPull':
      return {
        ...ofImage,
        ...because('image-not-present', { image, otherStore: otherStoreOf(subject, image) }),
        field: 'imagePullPolicy',
      }
    case 'ErrImagePull':
    case 'ImagePullBackOff': {
      const evidence = survey.lastEvent(pod, /^Failed$/, /^Failed to pull image/)?.message ?? message
      return {
        ...ofImage,
        evidence,
        ...because('image-pull', {
          image,
          lacks: pullFault(evidence, subject),
          isMisspelled: isMisspelledImage(image),
          otherStore: container.imagePullPolicy === 'Always' ? undefined : otherStoreOf(subject, image),
        }),
      }
    }
    case 'CreateContainerConfigError':
    case 'CreateContainerError':
      // A missing reference has its own finding for as long as it is missing.
      if (/^(configmap|secret) "[^"]+" not found|^couldn't find key/.test(message)) return undefined
      return {
        ...because('container-config', {
          container: subjectName(subject),
          isRoot: message.includes('will run as root'),
          namedUser: /non-numeric user \((.+?)\)/.exec(message)?.[1],
        }),
        podField: message.includes('runAsNonRoot') ? nonRootField(subject) : undefined,
        evidence: message,
      }
    case 'ContainerCreating':
    case 'PodInitializing': {
      // The set-up begins when the pod reaches its node, however long it was unschedulable.
      const creatingMs = survey.since(pod.status?.startTime ?? pod.metadata.creationTimestamp)
      if (conditionTrue(pod, 'PodReadyToStartContainers') || creatingMs < stuckCreatingMs) return undefined
      const event = survey.lastEvent(pod, /^Failed(Mount|AttachVolume|CreatePodSandBox|MapVolume)$/)
      if (!event || /(configmap|secret) "[^"]+" not found|non-existent (config|secret) key/.test(event.message))
        return undefined
      // The sandbox has the limit of the whole pod, so the container at fault need not be the first.
      const [limited] = containersOf(pod.spec)
        .map((one) => ({ name: one.container.name, limit: `${one.container.resources?.limits?.['memory'] ?? ''}` }))
        .filter(({ limit }) => limit !== '')
      if (limited && event.message.includes('memory limit too low'))
        return limited.name === container.name ? lowMemoryLimit(subject, limited.limit, event.message) : undefined
      const shared = event.message.includes('Multi-Attach') && sharedClaim(survey, subject.app, true)
      if (shared)
        return {
          ...shared,
          evidence: event.message,
          symptom: { cause: 'set-up-failed', object: keyFor(subject.app.object) },
        }
      const volume = subject.app.spec.volumes?.findIndex(({ name }) => event.message.includes(`volume "${name}"`)) ?? -1
      const [, path, type = ''] = /hostPath type check failed: (.+) is not a (.+)/.exec(event.message) ?? []
      return {
        ...because('set-up-failed', {
          hostPath: path ? { node: pod.spec.nodeName ?? '', path, type } : undefined,
          workload: subject.app.name,
          volume: /volume "([^"]+)"/.exec(event.message)?.[1],
          isSandbox: event.reason.endsWith('SandBox'),
          basis: parseNotSupported(event.message)
            ? 'simulation'
            : event.message.includes('Multi-Attach')
              ? 'manifest'
              : 'cluster',
        }),
        podField: volume < 0 ? undefined : `volumes[${volume}]`,
        evidence: event.message,
      }
    }
    default:
      return undefined
  }
}

function lowMemoryLimit(subject: Subject, limit: string, evidence: string): ContainerCause {
  return {
    ...because('out-of-memory', { container: subjectName(subject), limit }),
    field: 'resources.limits.memory',
    evidence,
  }
}

function conditionTrue({ status }: Pod, type: string): boolean {
  return status?.conditions?.some((condition) => condition.type === type && condition.status === 'True') ?? false
}

/** The containerd namespace in which the pod's node has the image, if the kubelet does not use it. */
function otherStoreOf({ survey, pod }: Subject, image: string): string | undefined {
  const { imageStores, renamed } = survey.context.viewState
  const node = pod.spec.nodeName ?? ''
  const tagged = /:[^/]+$/.test(image) ? image : `${image}:latest`
  const names = ['', 'docker.io/', 'docker.io/library/'].map((prefix) => prefix + tagged)
  return [...imageStores.values()].find(
    ({ machine, store, images }) =>
      machine === (renamed.get(node) ?? node) &&
      !/^(k8s\.io|moby)$/.test(store) &&
      images.some(({ repoTags }) => repoTags.some((tag) => names.includes(tag))),
  )?.store
}

function pullFault(message: string, { pod: { spec }, container }: Subject): PullFault | undefined {
  if (/^(localhost|127\.0\.0\.1)[:/]/.test(container.image ?? '') && /refused/.test(message)) return 'localhost'
  if (/repository does not exist/.test(message))
    return container.imagePullPolicy === 'Always' ? 'ignoredCopy' : 'repository'
  if (/: not found|manifest unknown/.test(message)) return 'tag'
  if (!/401|unauthorized|no basic auth|authorization failed/i.test(message)) return undefined
  return spec.imagePullSecrets?.length ? 'validCredentials' : 'credentials'
}

/** The latest exit, if the container is in a loop: it is backing off, or has not yet outlived its previous run. */
function loopingExit({ survey, pod, status, isInit, container }: Subject): Exit | undefined {
  const { state, lastState, restartCount } = status
  const exit = state?.terminated ?? lastState?.terminated
  // `Unknown` is what a reboot leaves.
  if (!exit || exit.reason === 'Unknown' || exit.reason === 'ContainerStatusUnknown') return undefined
  if (isInit && container.restartPolicy !== 'Always' && state?.terminated?.exitCode === 0) return undefined
  if (state?.waiting?.reason === 'CrashLoopBackOff') return exit
  const ranMs = exit.reason === 'StartError' ? 0 : survey.since(exit.startedAt) - survey.since(exit.finishedAt)
  const latest = survey.lastExit(pod, container.name)
  // The kubelet backs off before it reports the second exit.
  const hasExitedAgain = latest?.podUid === pod.metadata.uid && latest?.count === 2 && latest.code === exit.exitCode
  if ((restartCount < (state?.terminated ? 1 : 2) && !hasExitedAgain) || ranMs > longRunMs) return undefined
  return survey.since(state?.running?.startedAt) < ranMs + 10_000 ? exit : undefined
}

/** A run that the runtime could not start, or that the kernel killed. */
export function runtimeFailure(subject: Subject, exit: Exit): ContainerCause | undefined {
  const { survey, pod, container } = subject
  if (exit.reason === 'OOMKilled') {
    const limit = container.resources?.limits?.['memory'] ?? pod.spec.resources?.limits?.['memory']
    const evidence = `Last State: Terminated, Reason: OOMKilled, Exit Code: ${exit.exitCode}`
    if (limit && !survey.lastExit(pod, container.name)?.wasNodeFull)
      return lowMemoryLimit(subject, `${limit}`, evidence)
    return {
      ...because('out-of-memory', { container: subjectName(subject), limit: undefined }),
      field: 'resources.limits.memory',
      evidence,
    }
  }
  if (exit.reason !== 'StartError') return undefined
  const error = exit.message ?? ''
  const mount = mountFault(subject, error)
  const absent = /exec: "(.+?)": .*(no such file|not found)/s.exec(error)?.[1]
  // No image has a program with a space in its name.
  const isCertain = mount ? mount.type !== 'hidden' : /\s/.test(absent ?? '')
  const failure = failureOfSubject(subject, error)
  return {
    ...because('start-error', { ...failure, ...(isCertain && { basis: 'manifest' }), mount, absent }),
    podField: mount?.field,
    field: 'command',
    evidence: error.replace(/^.*error during container init: /s, ''),
  }
}

function restarting(subject: Subject): ContainerCause | undefined {
  const exit = loopingExit(subject)
  if (!exit) return undefined
  const { survey, pod, container } = subject
  if (exit.exitCode === 0 && pod.spec.restartPolicy !== 'Always' && !subject.isInit) return undefined
  const ended = runtimeFailure(subject, exit)
  if (ended) return ended
  const log = survey.exitLog(pod, container.name)
  const failure = failureOfSubject(subject, log)
  const mount = mountFault(subject, log)
  const hook = survey.lastEvent(pod, /^FailedPostStartHook$/)
  if (hook && container.lifecycle?.postStart)
    return {
      ...because('post-start-hook', failure),
      field: 'lifecycle.postStart',
      evidence: hook.message,
    }
  const killed = failingLiveness(subject, exit.startedAt)
  if (killed) return killed
  const [, upstream] = /host not found in upstream "([a-z][a-z0-9-]*)[":]/.exec(log) ?? []
  if (upstream && !survey.serviceAt(upstream, subject.app.namespace))
    return {
      ...missingObject(
        survey,
        { kind: 'Service', namespace: subject.app.namespace, name: upstream },
        { isLocal: true },
      ),
      symptom: { cause: 'crash-loop', object: keyFor(subject.app.object) },
      evidence: log,
    }
  const link = serviceLink(subject, log)
  const command = kubectl(`logs ${pod.metadata.name} -c ${container.name}`, pod.metadata.namespace)
  return exit.exitCode === 0
    ? {
        ...because('exits', failure),
        field: 'command',
        evidence: log || 'Last State: Terminated, Reason: Completed, Exit Code: 0',
        command,
      }
    : {
        ...because('crash-loop', {
          ...failure,
          ...(link && { basis: 'manifest' }),
          exitCode: exit.exitCode,
          mount,
          link,
          lacksCommandFlag: lacksCommandFlag(container, log),
        }),
        needs: failure.needs,
        podField: link ? 'enableServiceLinks' : mount?.field,
        evidence: log || exit.message || `Last State: Terminated, Exit Code: ${exit.exitCode}`,
        command,
      }
}

function stuckInit(subject: Subject): ContainerCause | undefined {
  const { survey, pod, container, status, isInit } = subject
  if (!isInit || container.restartPolicy === 'Always' || survey.since(status.state?.running?.startedAt) < stuckInitMs)
    return undefined
  const failure = failureOfSubject(subject, survey.processOf(pod, container.name)?.log ?? '')
  return {
    ...because('stuck-init', { ...failure, isServer: !container.command && survey.socketsOf(pod).length > 0 }),
    needs: failure.needs,
    field: 'command',
    evidence:
      survey.processOf(pod, container.name)?.log || [...(container.command ?? []), ...(container.args ?? [])].join(' '),
    command: kubectl(`logs ${pod.metadata.name} -c ${container.name}`, pod.metadata.namespace),
  }
}
