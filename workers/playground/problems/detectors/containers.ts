// Containers that do not start or do not stay up. One finding covers the pods of a workload that fail in the same way.
import { isPodReady } from '../../../apis/core/pod/conditions.ts'
import type { ContainerStatus, Pod } from '../../../apis/core/types.ts'
import { containersOf } from '../apps.ts'
import { type ContainerCause, type Subject, subjectName } from '../container-subject.ts'
import { code, describeCommand, type Finding, keyFor, keyText, kubectl, sentence } from '../finding.ts'
import type { Survey } from '../survey.ts'
import { failingLiveness, failingReadiness } from './probes.ts'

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
          ...cause,
          ...(isOutdated(app.object, pod) && { advice: deleteOutdated(pod) }),
          field: `${app.specField}.${placed.field}${cause.field ? `.${cause.field}` : ''}`,
        }
        // What keeps the pod from being set up is reported once, not for each container.
        if (cause.cause === 'set-up-failed') break
      }
    }
}

/** A StatefulSet does not replace a pod that never became ready, even after its template is corrected. */
function isOutdated(owner: Subject['app']['object'], pod: Pod): boolean {
  const { status } = owner as { readonly status?: { readonly updateRevision?: string } }
  return owner.kind === 'StatefulSet' && status?.updateRevision !== pod.metadata.labels?.['controller-revision-hash']
}

function deleteOutdated({ metadata }: Pod): Finding['advice'] {
  return sentence(
    `${code(metadata.name)} still has an earlier template. Delete it to get the current one.`,
    `${code(metadata.name)} 파드는 아직 이전 템플릿을 씁니다. 삭제하면 현재 템플릿으로 다시 만들어집니다.`,
  )
}

function notStarting(subject: Subject): ContainerCause | undefined {
  const { survey, pod, container, status } = subject
  const { reason = '', message = '' } = status.state?.waiting ?? {}
  const image = code(container.image ?? '')
  const name = subjectName(subject)
  const ofImage = { field: 'image', evidence: message, subject: container.image ?? '' }
  switch (reason) {
    case 'InvalidImageName':
      return {
        ...ofImage,
        cause: 'invalid-image',
        title: sentence(`${image} is not a valid image name.`, `${image}은(는) 올바른 이미지 이름이 아닙니다.`),
        advice: /[${]/.test(image)
          ? sentence('It contains a variable that nothing has replaced.', '치환되지 않은 변수가 들어 있습니다.')
          : undefined,
      }
    case 'ErrImageNeverPull':
      return {
        ...ofImage,
        cause: 'image-not-present',
        field: 'imagePullPolicy',
        title: sentence(
          `The image ${image} is not on the node, and its pull policy is \`Never\`.`,
          `${image} 이미지가 노드에 없고 풀 정책은 \`Never\`입니다.`,
        ),
      }
    case 'ErrImagePull':
    case 'ImagePullBackOff': {
      const evidence = survey.lastEvent(pod, /^Failed$/, /^Failed to pull image/)?.message ?? message
      return {
        ...ofImage,
        evidence,
        cause: 'image-pull',
        title: sentence(`The image ${image} cannot be pulled.`, `${image} 이미지를 가져올 수 없습니다.`),
        advice: pullAdvice(evidence),
      }
    }
    case 'CreateContainerConfigError':
    case 'CreateContainerError':
      // A missing reference has its own finding for as long as it is missing.
      if (/^(configmap|secret) "[^"]+" not found|^couldn't find key/.test(message)) return undefined
      return {
        cause: 'container-config',
        field: /runAsNonRoot/.test(message) ? 'securityContext' : '',
        evidence: message,
        title: sentence(`The kubelet cannot create ${name.en}.`, `kubelet이 ${name.ko}를 만들 수 없습니다.`),
      }
    case 'ContainerCreating':
    case 'PodInitializing': {
      if (conditionTrue(pod, 'PodReadyToStartContainers') || survey.ageMs(pod) < stuckCreatingMs) return undefined
      const event = survey.lastEvent(pod, /^Failed(Mount|AttachVolume|CreatePodSandBox|MapVolume)$/)
      if (!event || /(configmap|secret) "[^"]+" not found|non-existent (config|secret) key/.test(event.message))
        return undefined
      const limit = container.resources?.limits?.['memory']
      if (limit && event.message.includes('memory limit too low'))
        return lowMemoryLimit(subject, `${limit}`, event.message)
      const app = code(subject.app.name)
      return {
        cause: 'set-up-failed',
        evidence: event.message,
        title: event.reason.endsWith('SandBox')
          ? sentence(`The sandbox of a pod of ${app} cannot be created.`, `${app} 파드의 샌드박스를 만들 수 없습니다.`)
          : sentence(`A volume of ${app} cannot be mounted.`, `${app}의 볼륨을 마운트할 수 없습니다.`),
      }
    }
    default:
      return undefined
  }
}

function lowMemoryLimit(subject: Subject, limit: string, evidence: string): ContainerCause {
  const name = subjectName(subject)
  return {
    cause: 'out-of-memory',
    field: 'resources.limits.memory',
    evidence,
    title: sentence(
      `The memory limit of ${code(limit)} is too low for ${name.en}.`,
      `${name.ko}의 메모리 제한 ${code(limit)}이(가) 너무 낮습니다.`,
    ),
    advice: /^(\d+m|\d{1,5})$/.test(limit)
      ? sentence(
          'A plain number is in bytes, and `m` is a thousandth of a byte. For mebibytes, write `Mi`.',
          '단위가 없으면 바이트이고 `m`은 1,000분의 1바이트입니다. 메비바이트는 `Mi`로 쓰세요.',
        )
      : undefined,
  }
}

function conditionTrue({ status }: Pod, type: string): boolean {
  return status?.conditions?.some((condition) => condition.type === type && condition.status === 'True') ?? false
}

function pullAdvice(message: string): Finding['advice'] {
  if (/repository does not exist/.test(message))
    return sentence(
      'The registry has no such repository, or it is private. Check the spelling, or push the image if you built it.',
      '레지스트리에 그런 리포지터리가 없거나 비공개입니다. 철자를 확인하고, 직접 빌드한 이미지라면 푸시하세요.',
    )
  if (/: not found|manifest unknown/.test(message))
    return sentence('The registry has no such tag.', '레지스트리에 그런 태그가 없습니다.')
  if (/401|unauthorized|no basic auth|authorization failed/i.test(message))
    return sentence(
      'The registry needs credentials, which `imagePullSecrets` supplies.',
      '레지스트리에 인증 정보가 필요합니다. `imagePullSecrets`로 제공하세요.',
    )
  return undefined
}

/** The latest exit, if the container is in a loop: it is backing off, or has not yet outlived its previous run. */
function loopingExit({
  survey,
  status,
  isInit,
  container,
}: Subject): NonNullable<ContainerStatus['state']>['terminated'] {
  const { state, lastState, restartCount } = status
  const exit = state?.terminated ?? lastState?.terminated
  // `Unknown` is what a reboot leaves.
  if (!exit || exit.reason === 'Unknown' || exit.reason === 'ContainerStatusUnknown') return undefined
  if (isInit && container.restartPolicy !== 'Always' && state?.terminated?.exitCode === 0) return undefined
  if (state?.waiting?.reason === 'CrashLoopBackOff') return exit
  const ranMs = exit.reason === 'StartError' ? 0 : survey.since(exit.startedAt) - survey.since(exit.finishedAt)
  if (restartCount < (state?.terminated ? 1 : 2) || ranMs > longRunMs) return undefined
  return survey.since(state?.running?.startedAt) < ranMs + 10_000 ? exit : undefined
}

function restarting(subject: Subject): ContainerCause | undefined {
  const exit = loopingExit(subject)
  if (!exit) return undefined
  const { survey, pod, container } = subject
  const name = subjectName(subject)
  if (exit.exitCode === 0 && pod.spec.restartPolicy !== 'Always' && !subject.isInit) return undefined
  if (exit.reason === 'OOMKilled') {
    const limit = container.resources?.limits?.['memory']
    const evidence = `Last State: Terminated, Reason: OOMKilled, Exit Code: ${exit.exitCode}`
    if (limit) return lowMemoryLimit(subject, `${limit}`, evidence)
    return {
      cause: 'out-of-memory',
      field: 'resources.limits.memory',
      evidence,
      title: sentence(
        `The node runs out of memory and kills ${name.en}.`,
        `노드의 메모리가 부족해 ${name.ko}가 종료됩니다.`,
      ),
    }
  }
  if (exit.reason === 'StartError')
    return {
      cause: 'start-error',
      field: 'command',
      evidence: (exit.message ?? '').replace(/^.*error during container init: /s, ''),
      title: sentence(`The command of ${name.en} cannot be started.`, `${name.ko}의 명령을 시작할 수 없습니다.`),
    }
  const hook = survey.lastEvent(pod, /^FailedPostStartHook$/)
  if (hook && container.lifecycle?.postStart)
    return {
      cause: 'post-start-hook',
      field: 'lifecycle.postStart',
      evidence: hook.message,
      title: sentence(
        `The postStart hook of ${name.en} fails, so the kubelet stops it.`,
        `${name.ko}의 postStart 훅이 실패해 kubelet이 컨테이너를 중지합니다.`,
      ),
    }
  const killed = failingLiveness(subject, exit.startedAt)
  if (killed) return killed
  const log = survey.exitLog(pod, container.name)
  const command = kubectl(`logs ${pod.metadata.name} -c ${container.name}`, pod.metadata.namespace)
  return exit.exitCode === 0
    ? {
        cause: 'exits',
        field: 'command',
        evidence: log || 'Last State: Terminated, Reason: Completed, Exit Code: 0',
        command,
        title: sentence(
          `The program in ${name.en} ends, and is restarted each time.`,
          `${name.ko}의 프로그램이 끝나고 매번 재시작됩니다.`,
        ),
        advice: sentence(
          'It needs a command that keeps running. Work that ends belongs in a Job.',
          '계속 실행되는 명령이 필요합니다. 끝나는 작업은 잡으로 실행하세요.',
        ),
      }
    : {
        cause: 'crash-loop',
        evidence: log || exit.message || `Last State: Terminated, Exit Code: ${exit.exitCode}`,
        command,
        title: sentence(
          `The program in ${name.en} keeps exiting with code ${exit.exitCode}.`,
          `${name.ko}의 프로그램이 코드 ${exit.exitCode}(으)로 계속 종료됩니다.`,
        ),
      }
}

function stuckInit(subject: Subject): ContainerCause | undefined {
  const { survey, pod, container, status, isInit } = subject
  if (!isInit || container.restartPolicy === 'Always' || survey.since(status.state?.running?.startedAt) < stuckInitMs)
    return undefined
  const name = subjectName(subject)
  return {
    cause: 'stuck-init',
    field: 'command',
    evidence:
      survey.processOf(pod, container.name)?.log || [...(container.command ?? []), ...(container.args ?? [])].join(' '),
    command: kubectl(`logs ${pod.metadata.name} -c ${container.name}`, pod.metadata.namespace),
    title: sentence(
      `The pod waits for ${name.en}, which has not finished.`,
      `파드가 끝나지 않는 ${name.ko}를 기다립니다.`,
    ),
  }
}
