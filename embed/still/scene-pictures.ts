import { apiServerPicture } from '#src/features/views/apiserver/apiserver-picture.ts'
import { appPicture } from '#src/features/views/app/app-picture.ts'
import { applyPicture } from '#src/features/views/apply/apply-picture.ts'
import { chartPicture } from '#src/features/views/chart/chart-picture.ts'
import { etcdPicture } from '#src/features/views/etcd/etcd-picture.ts'
import { imagePicture } from '#src/features/views/image/image-picture.ts'
import type { ScenePicture } from '#src/features/views/kit/scene-picture.ts'
import { nodePicture } from '#src/features/views/node/node-picture.ts'
import { pathPicture } from '#src/features/views/path/path-picture.ts'
import { podPicture } from '#src/features/views/pod/pod-picture.ts'
import { schedulerPicture } from '#src/features/views/scheduler/scheduler-picture.ts'
import { servicePicture } from '#src/features/views/service/service-picture.ts'
import { shipsPicture } from '#src/features/views/ships/ships-picture.ts'
import { storagePicture } from '#src/features/views/storage/storage-picture.ts'
import { workloadPicture } from '#src/features/views/workload/workload-picture.ts'
import type { ViewType } from '#workers/contract/view-models/view-result.ts'

/** The picture of each view that the page draws as a scene. The lessons' tests check them. */
const scenePictures: { readonly [Type in ViewType]: ScenePicture<Type> | undefined } = {
  app: appPicture,
  workload: workloadPicture,
  service: servicePicture,
  path: pathPicture,
  ships: shipsPicture,
  storage: storagePicture,
  pod: podPicture,
  node: nodePicture,
  image: imagePicture,
  diagram: undefined,
  sequence: undefined,
  apiserver: apiServerPicture,
  etcd: etcdPicture,
  scheduler: schedulerPicture,
  apply: applyPicture,
  charts: chartPicture,
}

export function scenePictureOf(type: ViewType): ScenePicture<ViewType> | undefined {
  return scenePictures[type] as ScenePicture<ViewType> | undefined
}
