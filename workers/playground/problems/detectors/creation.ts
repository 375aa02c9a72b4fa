// Workloads whose pods the API server rejects because of a quota, an admission rule or a webhook.
import type { KubeObject } from '../../../apimachinery/object.ts'
import type { Workload } from '../../views/workload/workload.ts'
import type { App } from '../apps.ts'
import { code, describeCommand, type Finding, keyFor, kubectl, sentence } from '../finding.ts'
import { conditionOf, type Survey } from '../survey.ts'

type Cause = Pick<Finding, 'cause' | 'title'> & Partial<Finding>

export function* creationProblems(survey: Survey): Iterable<Finding> {
  for (const app of survey.apps) {
    if (!app.isWanted || app.object.kind === 'Pod') continue
    for (const creator of [...app.children, app.object]) {
      const message = failureOf(survey, app, creator)
      // The reference is reported by itself.
      if (
        !message ||
        /serviceaccount "[^"]+" not found|no PriorityClass with name|RuntimeClass "[^"]+" not found/.test(message)
      )
        continue
      const cause = causeOf(survey, app, message)
      if (cause)
        yield {
          object: keyFor(app.object),
          field: app.specField,
          evidence: message,
          command: describeCommand(creator),
          apps: [app],
          ...cause,
        }
    }
  }
}

/** Only a ReplicaSet keeps a condition. Other controllers leave an Event, which counts until they create a pod. */
function failureOf(survey: Survey, app: App, creator: KubeObject): string | undefined {
  if (creator.kind === 'Deployment' || creator.kind === 'CronJob') return undefined
  if (creator.kind === 'ReplicaSet' || creator.kind === 'ReplicationController')
    return (creator as Workload).spec.replicas === 0 ? undefined : conditionOf(creator, 'ReplicaFailure')?.message
  if (app.object.kind !== 'CronJob' && app.pods.length >= app.desired) return undefined
  const failure = survey.lastEvent(creator, /^FailedCreate$/)
  return failure && failure.atMs >= (survey.lastEvent(creator, /^SuccessfulCreate$/)?.atMs ?? 0)
    ? failure.message
    : undefined
}

/** Undefined if the cause is gone, and the controller has only not retried yet. */
function causeOf(survey: Survey, app: App, message: string): Cause | undefined {
  const name = code(app.name)
  const resources = `${app.specField}.containers[0].resources`
  const [, verb, quota = '', detail = ''] = /(failed|exceeded) quota: ([\w.-]+)[:,] (.*)/.exec(message) ?? []
  if (verb) {
    if (!survey.get('ResourceQuota', app.namespace, quota)) return undefined
    const wanted = /must specify ([\w.,]+)/.exec(detail)?.[1]
    const base = {
      subject: `${app.namespace}/${quota}`,
      field: resources,
      command: kubectl(`describe quota ${quota}`, app.namespace),
    }
    return wanted
      ? {
          ...base,
          cause: 'quota-needs-resources',
          title: sentence(
            `The ResourceQuota ${code(quota)} admits only pods that set ${code(wanted)}.`,
            `${code(quota)} 리소스쿼터는 ${code(wanted)}을(를) 지정한 파드만 허용합니다.`,
          ),
        }
      : {
          ...base,
          cause: 'quota-exceeded',
          title: sentence(`The ResourceQuota ${code(quota)} is used up.`, `${code(quota)} 리소스쿼터가 가득 찼습니다.`),
        }
  }
  const level = /violates PodSecurity "([^":]+)/.exec(message)?.[1]
  if (level)
    return {
      cause: 'pod-security',
      title: sentence(
        `The pods of ${name} do not meet the Pod Security level ${code(level)} of their namespace.`,
        `${name}의 파드가 네임스페이스의 파드 보안 수준 ${code(level)}을(를) 충족하지 않습니다.`,
      ),
    }
  const [, action, webhook = ''] = /(failed calling|admission) webhook "([^"]+)"/.exec(message) ?? []
  if (action) {
    const configuration = ['Mutating', 'Validating']
      .flatMap((type) =>
        survey.context.list<KubeObject & { readonly webhooks?: readonly { readonly name: string }[] }>(
          `${type}WebhookConfiguration`,
        ),
      )
      .find(({ webhooks }) => webhooks?.some((one) => one.name === webhook))
    if (!configuration) return undefined
    if (action === 'failed calling')
      return {
        cause: 'webhook-unreachable',
        object: keyFor(configuration),
        field: 'webhooks',
        title: sentence(
          `The webhook ${code(webhook)} cannot be called, so the API server rejects new pods.`,
          `${code(webhook)} 웹훅을 호출할 수 없어 API 서버가 새 파드를 거부합니다.`,
        ),
      }
  }
  return {
    cause: 'pods-rejected',
    title: sentence(`The API server rejects the pods of ${name}.`, `API 서버가 ${name}의 파드를 거부합니다.`),
  }
}
