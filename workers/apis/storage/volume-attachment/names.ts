import { lazyKind } from '../../lazy-kind.ts'

/** A request to attach a volume to a node. */
export const volumeAttachmentKind = lazyKind(
  {
    group: 'storage.k8s.io',
    kind: 'VolumeAttachment',
    plural: 'volumeattachments',
    namespaced: false,
    subresources: ['status'],
  },
  () => import('./kind.ts'),
)
