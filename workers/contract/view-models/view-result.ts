// The query behind the focused views: one subject at the time shown.
import type { ChartModel, ChartRequest, ChartsModel } from '../chart.ts'
import type { DataLoss } from '../data-loss.ts'
import type { Problem } from '../problems.ts'
import type { Report } from '../report.ts'
import type { TrafficModel } from '../traffic.ts'
import type { ApiServerModel } from './apiserver.ts'
import type { AppModel } from './app.ts'
import type { ApplyModel } from './apply.ts'
import type { EtcdModel } from './etcd.ts'
import type { ImageModel } from './image.ts'
import type { NodeModel } from './node.ts'
import type { ObjectName } from './object-name.ts'
import type { PathModel } from './path.ts'
import type { PodModel } from './pod.ts'
import type { NodeFit, SchedulerModel } from './scheduler.ts'
import type { SequenceModel } from './sequence.ts'
import type { ServiceModel } from './service.ts'
import type { ShipsModel } from './ships.ts'
import type { StorageModel } from './storage.ts'
import type { WorkloadModel } from './workload.ts'

/** The model of each view. The diagram is drawn from frames, and asks only for traffic. */
export type ViewModels = {
  readonly diagram: undefined
  readonly ships: ShipsModel
  readonly app: AppModel
  readonly sequence: SequenceModel
  readonly workload: WorkloadModel
  readonly service: ServiceModel
  readonly storage: StorageModel
  readonly pod: PodModel
  readonly node: NodeModel
  readonly image: ImageModel
  readonly apiserver: ApiServerModel
  readonly etcd: EtcdModel
  readonly scheduler: SchedulerModel
  readonly path: PathModel
  readonly apply: ApplyModel
  readonly charts: ChartsModel
}

export type ViewType = keyof ViewModels

/** `workload:shop` is `{ type: 'workload', subject: 'shop' }`. */
export type ViewName = {
  readonly type: ViewType
  readonly subject: string
  /** The UIDs of the objects that an author names. */
  readonly named?: readonly string[]
  /** The end of a figure's setup, or the start of a lesson's step. A drawing then shows everything from there to `untilMs`. */
  readonly sinceMs?: number | undefined
  readonly untilMs?: number | undefined
  readonly chart?: ChartRequest
}

export type ViewContent<Model> = {
  readonly model: Model
  /** Absent from views that are not about one object. */
  readonly subject?: ObjectName
  /** What traffic for this view can be sent to, such as `service/default/shop`. */
  readonly trafficTargets?: readonly string[]
}

export type ViewResult<Type extends ViewType = ViewType> = {
  readonly atMs: number
  /** A story holds `atMs` behind the present. A frame says so too, but may come later than this result. */
  readonly isTrailing?: true
  /** Absent while the subject does not exist. */
  readonly content?: ViewContent<ViewModels[Type]>
  /** Of the scheduler's view, while its pod does not exist. */
  readonly nodes?: readonly NodeFit[]
  readonly traffic?: TrafficModel
  /** Of that traffic, and of the view's subject. */
  readonly chart?: ChartModel
  /** Of the diagram: since the user's latest change. */
  readonly losses?: readonly DataLoss[]
  readonly problems?: readonly Problem[]
  /** Of the application's view. */
  readonly report?: Report
  /** The user's latest command or fault that changes something. */
  readonly lastAction?: { readonly atMs: number; readonly text: string }
}
