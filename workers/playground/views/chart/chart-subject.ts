// What a view's chart is about, and the view `charts:NAME`, which is only that chart.
import { type KubeObject, keyOf } from '#workers/apimachinery/object.ts'
import type { Pod } from '#workers/apis/core/types.ts'
import type { ChartSubject, ChartsModel } from '#workers/contract/chart.ts'
import type { ObjectName } from '#workers/contract/view-models/object-name.ts'
import type { ViewContent } from '#workers/contract/view-models/view-result.ts'
import { servicesSelecting, trafficTargetsOf } from '../traffic-targets.ts'
import { nameOf, type ViewContext } from '../view-context.ts'
import { templateOf, type Workload } from '../workload/workload.ts'

/** Those that keep a number of pods. An earlier kind wins, so a Deployment stands for its ReplicaSets. */
const workloadKinds = ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicationController', 'ReplicaSet']

export function queryCharts(context: ViewContext, name: string): ViewContent<ChartsModel> | undefined {
  const object = context.find([...workloadKinds, 'Service', 'Pod', 'Node'], name)
  if (!object) return undefined
  const { namespace, labels } = object.metadata
  const podLabels =
    object.kind === 'Pod'
      ? labels
      : workloadKinds.includes(object.kind ?? '') && templateOf(object as Workload)?.metadata?.labels
  const services = podLabels
    ? servicesSelecting(context, namespace, podLabels)
    : object.kind === 'Service'
      ? [object]
      : []
  return {
    model: { subject: chartSubjectOf(context, nameOf(object)) },
    subject: nameOf(object),
    trafficTargets: services.flatMap((one) => trafficTargetsOf(context, one)),
  }
}

/** For a Service, that is the workload behind it, if there is just one. */
export function chartSubjectOf(
  context: ViewContext,
  { kind, namespace, name }: Omit<ObjectName, 'uid'>,
): ChartSubject | undefined {
  if (kind === 'Node') return { type: 'node', name }
  if (kind === 'Pod') return { type: 'pod', name: `${namespace}/${name}` }
  if (workloadKinds.includes(kind)) return { type: 'workload', name: `${namespace}/${name}` }
  if (kind !== 'Service') return undefined
  const labelsOf = (one: KubeObject): Pod['metadata']['labels'] => (templateOf(one as Workload) ?? one).metadata?.labels
  const [only, other] = [...workloadKinds, 'Pod']
    .flatMap((one) => context.list(one, namespace))
    .filter((one) => !one.metadata.ownerReferences?.length)
    .filter((one) =>
      servicesSelecting(context, namespace, labelsOf(one)).some(({ metadata }) => metadata.name === name),
    )
  return only && !other ? { type: 'workload', name: keyOf(only) } : undefined
}
