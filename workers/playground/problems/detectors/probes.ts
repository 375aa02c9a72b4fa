// Probes that fail for good. A server that is still starting fails them too, so each rule asks for more than a failure.
import type { Probe } from '../../../apis/core/types.ts'
import { type ContainerCause, type Subject, subjectName } from '../container-subject.ts'
import { code, codeList, sentence } from '../finding.ts'
import { conditionOf } from '../survey.ts'

/** How long a probe may fail: at a wrong port or path, with a server error, and in any other way. */
const wrongTargetMs = 10_000
const serverErrorMs = 30_000
const slowStartMs = 120_000

export function failingReadiness(subject: Subject): ContainerCause | undefined {
  const { survey, pod, container, status } = subject
  const { running } = status.state ?? {}
  const probe = container.readinessProbe
  if (!probe || !running || status.ready || status.started === false) return undefined
  const event = survey.lastEvent(pod, /^Unhealthy$/, /^Readiness probe (failed|errored)/)
  if (!event || survey.processOf(pod, container.name)?.isStarting) return undefined
  const unreadyMs = survey.since(conditionOf(pod, 'ContainersReady')?.lastTransitionTime)
  const failingMs = Math.min(unreadyMs, survey.since(running.startedAt) - (probe.initialDelaySeconds ?? 0) * 1000)
  const wrong = wrongTarget(subject, 'readiness', probe, event.message)
  if (failingMs < (wrong ? wrongTargetMs : /statuscode: 5/.test(event.message) ? serverErrorMs : slowStartMs))
    return undefined
  const name = subjectName(subject)
  return (
    wrong ?? {
      cause: 'readiness-probe',
      field: 'readinessProbe',
      evidence: event.message,
      title: sentence(
        `The readiness probe of ${name.en} keeps failing.`,
        `${name.ko}의 준비성 프로브가 계속 실패합니다.`,
      ),
    }
  )
}

/** If a probe ended the run that began at `startedAt`. */
export function failingLiveness(subject: Subject, startedAt: string | null | undefined): ContainerCause | undefined {
  const { survey, pod, container } = subject
  const killing = survey.lastEvent(
    pod,
    /^Killing$/,
    new RegExp(`ontainer ${container.name} failed (liveness|startup) probe`),
  )
  // Events of one kind are rate-limited, so a later kill may have left none.
  if (!killing || survey.context.atMs - killing.atMs > survey.since(startedAt) + 600_000) return undefined
  const type = killing.message.includes('startup') ? 'startup' : 'liveness'
  const probe = container[`${type}Probe`]
  const evidence = survey.lastEvent(pod, /^Unhealthy$/, new RegExp(`^${type} probe`, 'i'))?.message ?? killing.message
  const wrong = probe && wrongTarget(subject, type, probe, evidence)
  const name = subjectName(subject)
  return (
    wrong ?? {
      cause: `${type}-probe`,
      field: `${type}Probe`,
      evidence,
      title: sentence(
        `The ${type} probe of ${name.en} fails, so the kubelet keeps restarting it.`,
        `${name.ko}의 ${korean[type]} 프로브가 실패해 kubelet이 계속 재시작합니다.`,
      ),
      advice: evidence.includes('connection refused')
        ? sentence(
            'Nothing listened on that port in time. A slow server needs a startup probe that allows for its start.',
            '제시간에 그 포트가 열리지 않았습니다. 느린 서버에는 시작 시간을 기다려 주는 스타트업 프로브가 필요합니다.',
          )
        : undefined,
    }
  )
}

const korean = { readiness: '준비성', liveness: '활성', startup: '스타트업' }

function wrongTarget(
  subject: Subject,
  type: keyof typeof korean,
  probe: Probe,
  evidence: string,
): ContainerCause | undefined {
  const name = subjectName(subject)
  const [en, ko] = [`The ${type} probe of ${name.en}`, `${name.ko}의 ${korean[type]} 프로브`]
  const { port: named } = probe.httpGet ?? probe.tcpSocket ?? {}
  const names = subject.container.ports?.flatMap((one) => one.name ?? []) ?? []
  if (typeof named === 'string' && !/^\d+$/.test(named) && !names.includes(named))
    return {
      cause: 'probe-port',
      field: `${type}Probe.${probe.tcpSocket ? 'tcpSocket' : 'httpGet'}.port`,
      evidence,
      title: sentence(
        `${en} uses a port named ${code(named)}, which the container does not have.`,
        `${ko}가 컨테이너에 없는 ${code(named)} 이름의 포트를 씁니다.`,
      ),
      advice: names.length > 0 ? sentence(`It has ${codeList(names)}.`, `있는 포트: ${codeList(names)}.`) : undefined,
    }
  const status = /statuscode: (40[1345])/.exec(evidence)?.[1]
  if (status && probe.httpGet) {
    const path = code(probe.httpGet.path ?? '/')
    return {
      cause: 'probe-path',
      field: `${type}Probe.httpGet.path`,
      evidence,
      title: sentence(
        `${en} asks for ${path} and gets ${status}.`,
        `${ko}가 ${path} 경로를 요청하고 ${status} 응답을 받습니다.`,
      ),
    }
  }
  const port = Number(/:(\d+): connect: connection refused/.exec(evidence)?.[1])
  const open = subject.survey.socketsOf(subject.pod).map((socket) => socket.port)
  const isOnlyServer = subject.pod.spec.containers.length === 1
  if (!port || !isOnlyServer || open.length === 0 || open.includes(port)) return undefined
  return {
    cause: 'probe-port',
    field: `${type}Probe.${probe.tcpSocket ? 'tcpSocket' : 'httpGet'}.port`,
    evidence,
    title: sentence(
      `${en} uses port ${code(port)}, but the program listens on ${codeList(open)}.`,
      `${ko}는 ${code(port)} 포트를 쓰지만 프로그램은 ${codeList(open)} 포트에서 수신합니다.`,
    ),
  }
}
