// Not an upstream plugin: warns of a field that has an effect only with an add-on that this cluster lacks.
import { localClusters } from '#common/recording/local-clusters.ts'
import { stringAt } from '#workers/apimachinery/json-value.ts'
import { warn } from '../endpoints/request-context.ts'
import type { AdmissionPlugin } from './admission.ts'

/** The last one stands for volumes that are created by hand. */
const provisioners = [
  'rancher.io/local-path',
  'disk.csi.example.com',
  localClusters.minikube.storage.provisioner,
  'kubernetes.io/no-provisioner',
]

export const unservedFields: AdmissionPlugin = {
  name: 'UnservedFields',
  validate: ({ kind, object, old, context }, lookup) => {
    if (kind.kind === 'Service') {
      const [address, before] = [object, old].map((one) => stringAt(one, 'spec', 'loadBalancerIP'))
      if (address && address !== before && !lookup.kindOf('metallb.io/v1beta1', 'IPAddressPool'))
        warn(context, 'spec.loadBalancerIP has no effect in this simulation without MetalLB')
    } else if (kind.kind === 'StorageClass' && !old) {
      const name = stringAt(object, 'provisioner')
      if (name && !provisioners.includes(name))
        warn(
          context,
          `provisioner ${name} has no effect in this simulation: claims stay Pending until you create their volumes`,
        )
    }
  },
}
