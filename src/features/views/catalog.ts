// The focused views. Each lives in one directory and loads when it is first shown.
import type { ViewType } from '#workers/contract/view-models/view-result.ts'
import type { ViewDefinition } from './kit/view-definition.ts'

export type FocusedType = Exclude<ViewType, 'diagram'>

export const catalog: { readonly [Type in FocusedType]: () => Promise<ViewDefinition<Type>> } = {
  app: async () => (await import('./app/app-view.tsx')).appView,
  sequence: async () => (await import('./sequence/sequence-view.tsx')).sequenceView,
  path: async () => (await import('./path/path-view.tsx')).pathView,
  ships: async () => (await import('./ships/ships-view.tsx')).shipsView,
  workload: async () => (await import('./workload/workload-view.tsx')).workloadView,
  service: async () => (await import('./service/service-view.tsx')).serviceView,
  storage: async () => (await import('./storage/storage-view.tsx')).storageView,
  pod: async () => (await import('./pod/pod-view.tsx')).podView,
  node: async () => (await import('./node/node-view.tsx')).nodeView,
  image: async () => (await import('./image/image-view.tsx')).imageView,
  apiserver: async () => (await import('./apiserver/apiserver-view.tsx')).apiServerView,
  etcd: async () => (await import('./etcd/etcd-view.tsx')).etcdView,
  scheduler: async () => (await import('./scheduler/scheduler-view.tsx')).schedulerView,
  apply: async () => (await import('./apply/apply-view.tsx')).applyView,
  charts: async () => (await import('./chart/charts-view.tsx')).chartsView,
}
