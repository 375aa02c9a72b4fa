// Work that has ended in failure: Jobs that gave up, single pods, and evictions. A Job that is still retrying is no problem.
import type { Pod } from '../../../apis/core/types.ts'
import type { App } from '../apps.ts'
import { code, describeCommand, type Finding, keyFor, kubectl, sentence } from '../finding.ts'
import { conditionOf, type Survey } from '../survey.ts'

/** An evicted pod stays until it is collected, long after its replacement runs. */
const recentEvictionMs = 180_000

export function* failedPodProblems(survey: Survey): Iterable<Finding> {
  for (const app of survey.apps) {
    const failed = app.pods.filter((pod) => pod.status?.phase === 'Failed' && !survey.explained.has(pod))
    const pod = failed.at(-1)
    const base = { object: keyFor(app.object), field: `${app.specField}.containers[0]`, pods: failed }
    const name = code(app.name)
    const job = app.object.kind === 'CronJob' ? app.children.at(-1) : app.object.kind === 'Job' ? app.object : undefined
    if (job) {
      const failure = conditionOf(job, 'Failed')
      if (failure?.status !== 'True') continue
      yield {
        ...base,
        cause: 'job-failed',
        title: sentence(
          `The Job ${code(job.metadata.name)} has failed.`,
          `${code(job.metadata.name)} 잡이 실패했습니다.`,
        ),
        evidence: [failure.message, pod && lastWords(survey, pod)].filter(Boolean).join(': '),
        command: pod ? logsCommand(app, pod) : describeCommand(job),
      }
    } else if (pod?.status?.reason) {
      if (app.object.kind !== 'Pod' && survey.context.atMs - survey.writtenAtMs(pod) > recentEvictionMs) continue
      const reason = code(pod.status.reason)
      yield {
        ...base,
        cause: 'pod-ended',
        title: sentence(
          `The kubelet ended a pod of ${name} (${reason}).`,
          `kubelet이 ${name}의 파드를 종료했습니다(${reason}).`,
        ),
        evidence: pod.status.message ?? '',
        command: describeCommand(pod),
      }
    } else if (pod && app.object.kind === 'Pod')
      yield {
        ...base,
        cause: 'pod-failed',
        title: sentence(`The pod ${name} has failed.`, `${name} 파드가 실패했습니다.`),
        evidence: lastWords(survey, pod),
        command: logsCommand(app, pod),
      }
  }
}

function logsCommand({ namespace }: App, { metadata }: Pod): string {
  return kubectl(`logs ${metadata.name}`, namespace)
}

function lastWords(survey: Survey, pod: Pod): string {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {}
  const status = [...initContainerStatuses, ...containerStatuses].find(({ state }) => state?.terminated?.exitCode)
  const { reason = '', exitCode = 0, message } = status?.state?.terminated ?? {}
  return status ? survey.exitLog(pod, status.name) || message || `${reason}, exit code ${exitCode}` : ''
}
