// Autoscalers that cannot work: no target, no metrics, or no requests to take a percentage of.
import { stringAt } from '../../../apimachinery/json-value.ts'
import { code, describeCommand, type Finding, keyFor, keyText, sentence } from '../finding.ts'
import { missingObject } from '../missing-object.ts'
import { metricsStandIn } from '../stand-ins.ts'
import { conditionOf, type Survey } from '../survey.ts'

const graceMs = 5000

export function* autoscalerProblems(survey: Survey): Iterable<Finding> {
  for (const autoscaler of survey.context.list('HorizontalPodAutoscaler')) {
    if (survey.ageMs(autoscaler) < graceMs) continue
    const object = keyFor(autoscaler)
    const [kind, name] = [
      stringAt(autoscaler, 'spec', 'scaleTargetRef', 'kind'),
      stringAt(autoscaler, 'spec', 'scaleTargetRef', 'name'),
    ]
    const missing = { kind, namespace: object.namespace, name }
    const active = conditionOf(autoscaler, 'ScalingActive')
    const evidence = (active?.status === 'False' && active.message) || ''
    const text = sentence(
      `The autoscaler ${code(object.name)} does not scale.`,
      `${code(object.name)} 오토스케일러가 스케일링하지 않습니다.`,
    )
    const base = { object, evidence, command: describeCommand(autoscaler), effects: [{ object, text }] }
    const target = survey.get(kind, object.namespace, name)
    const app = target && survey.appOf(target)
    const resource = /missing request for (\w+)/.exec(evidence)?.[1]
    if (!target) {
      if (!survey.rejected.has(keyText(missing)))
        yield { ...missingObject(survey, missing), ...base, field: 'spec.scaleTargetRef' }
    } else if (active?.reason === 'FailedGetResourceMetric' && !survey.get('APIService', '', 'v1beta1.metrics.k8s.io'))
      yield {
        ...base,
        cause: 'no-metrics',
        subject: 'cluster',
        field: 'spec.metrics',
        title: sentence('This cluster has no metrics-server.', '이 클러스터에는 metrics-server가 없습니다.'),
        standIn: metricsStandIn(),
      }
    else if (
      resource &&
      app?.spec.containers.some(({ resources }) => !resources?.requests?.[resource] && !resources?.limits?.[resource])
    )
      yield {
        ...base,
        cause: 'no-request',
        object: keyFor(target),
        field: `${app.specField}.containers[0].resources`,
        title: sentence(
          `${code(name)} has no ${code(resource)} request, so its utilization cannot be computed.`,
          `${code(name)}에 ${code(resource)} 요청량이 없어 사용률을 계산할 수 없습니다.`,
        ),
      }
  }
}
