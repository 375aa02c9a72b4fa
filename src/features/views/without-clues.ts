import type { TrafficImpact } from '#workers/contract/traffic.ts'
import type { AppModel } from '#workers/contract/view-models/app.ts'
import type { ContainerSummary } from '#workers/contract/view-models/container-summary.ts'
import type { ImageMachine } from '#workers/contract/view-models/image.ts'
import type { NodeFit, SchedulerModel } from '#workers/contract/view-models/scheduler.ts'
import type { ViewModels, ViewResult, ViewType } from '#workers/contract/view-models/view-result.ts'
import type { WorkloadModel, WorkloadState } from '#workers/contract/view-models/workload.ts'

/** Each view must have an entry. The pod's, the claim's and the Service's also word their headlines with `useHidesCause`. */
const redactions: { readonly [Type in ViewType]: ((model: ViewModels[Type]) => ViewModels[Type]) | undefined } = {
  scheduler: withoutVerdicts,
  sequence: () => ({ actors: [], rows: [], isWithheld: true }),
  path: () => ({ entries: [], omitted: 0, isWithheld: true }),
  service: ({ dnsServer: _, ...model }) => ({
    ...model,
    nearMisses: [],
    nearMissCount: 0,
    stale: [],
    formerAddresses: [],
    policies: [],
    entries: model.entries.map(({ controller: _, ...entry }) => entry),
  }),
  node: (model) => ({ ...model, ...(model.heartbeat && { heartbeat: { ...model.heartbeat, message: '' } }) }),
  diagram: undefined,
  app: bareMap,
  workload: bareWorkload,
  ships: (model) => ({
    ...model,
    action: undefined,
    deleted: [],
    pods: model.pods.map(({ pod, containers }) => ({
      pod,
      containers: containers.map(withoutImage),
      isReplacement: false,
    })),
  }),
  storage: undefined,
  pod: undefined,
  image: (model) => ({
    ...model,
    pushed: undefined,
    laptop: bareImages(model.laptop),
    nodes: model.nodes.map(bareImages),
  }),
  // A response is in the terminal too, but the stage at which a request hangs is not.
  apiserver: ({ request, ...model }) => ({
    ...model,
    ...(request?.response && { request: { ...request, hidesFindings: true } }),
  }),
  // The latest write is often the one that planted the fault.
  etcd: ({ registry: _, ...model }) => model,
  // Either merge marks the very field that was changed.
  apply: () => ({ isLatestOutdated: false, isWithheld: true }),
  charts: undefined,
}

/** What a view may draw during a diagnosis: the objects and their states, but nothing that singles out the fault. */
export function withoutClues<Type extends ViewType>(type: Type, result: ViewResult<Type>): ViewResult<Type> {
  const { content, nodes, traffic, chart } = result
  const { culprit: _, ...impact } = traffic?.impact ?? {}
  const redact = redactions[type]
  return {
    ...result,
    ...(content && redact && { content: { ...content, model: redact(content.model) } }),
    ...(chart && { chart: { ...chart, series: {}, events: [], results: [] } }),
    ...(nodes && { nodes: nodes.map(bareNode) }),
    ...(traffic?.impact && { traffic: { ...traffic, impact: impact as TrafficImpact } }),
  }
}

/** Without what is missing, and without the images, ports, rules and policies that could be wrong. */
function bareMap(model: AppModel): AppModel {
  const cards = model.cards
    .filter(({ object }) => object.uid !== '')
    .map((card) => ({
      ...card,
      details: [],
      badges: [],
      pods: card.pods.map((pod) => ({ ...pod, containers: pod.containers.map(withoutImage) })),
      rows: card.rows.filter(({ uid }) => uid !== ''),
      replicaSets: [],
      services: card.services.map((service) => ({ ...service, ports: [] })),
    }))
  const ids = new Set(cards.map(({ id }) => id))
  const arrows = model.arrows.filter(({ from, to }) => ids.has(from) && ids.has(to))
  return { ...model, cards, arrows: arrows.map((arrow) => ({ ...arrow, reasons: [] })), calls: [] }
}

function withoutImage(container: ContainerSummary): ContainerSummary {
  return { ...container, image: '…' }
}

const revealingStates: readonly WorkloadState[] = [
  'paused',
  'suspended',
  'partitioned',
  'waiting-for-delete',
  'unobserved',
]

/** Without its images and its limits, and without saying what holds a rollout back. */
function bareWorkload({
  state,
  limits: _limits,
  budget: _budget,
  quota: _quota,
  partition: _partition,
  autoscaling,
  ...model
}: WorkloadModel): WorkloadModel {
  return {
    ...model,
    ...(state && !revealingStates.includes(state) && !(autoscaling && state === 'steady') && { state }),
    actions: [],
    groups: model.groups.map(({ configMap: _configMap, ...group }) => ({
      ...group,
      images: [],
      slots: group.slots.map(({ containers = [], ...slot }) => ({
        ...slot,
        containers: containers.map(withoutImage),
      })),
    })),
  }
}

function bareImages(machine: ImageMachine): ImageMachine {
  return { ...machine, copies: machine.copies.map((copy) => ({ ...copy, differs: false, store: '', hue: 0 })) }
}

function withoutVerdicts(model: SchedulerModel): SchedulerModel {
  return {
    ...model,
    filters: [],
    message: '',
    fixes: [],
    nodes: model.nodes.map((node) => ({
      ...bareNode(node),
      summary: node.summary,
      result: 'unknown',
      rejectedBy: '',
      reasons: [],
      total: 0,
      scores: [],
    })),
  }
}

function bareNode({ uid, name, isCordoned }: NodeFit): NodeFit {
  return { uid, name, isCordoned, taints: [], labels: [], missingLabels: [], resources: [] }
}
