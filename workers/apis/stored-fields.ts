// The fields that are stored but not acted on, as docs/fields.md lists them. A write that sets one gets a warning.
import { at, listAt } from '../apimachinery/json-value.ts'

/** By kind. `[]` stands for each item, `=a|b` and `!a|b` for the values that do or do not warn, and `*` for the whole object. */
const storedFields: Readonly<Record<string, string>> = {
  PodSpec: `hostIPC securityContext.sysctls securityContext.seLinuxOptions securityContext.seLinuxChangePolicy
    securityContext.fsGroupChangePolicy`,
  Container: 'securityContext.seLinuxOptions lifecycle.stopSignal volumeMounts[].mountPropagation!None',
  Service: 'spec.ports[].appProtocol!http|https',
  EndpointSlice: 'addressType=IPv6|FQDN',
  PersistentVolume: 'spec.volumeMode=Block spec.mountOptions[]!ro',
  PersistentVolumeClaim: 'spec.dataSource spec.dataSourceRef spec.volumeAttributesClassName',
  HorizontalPodAutoscaler: 'spec.metrics[].type!Resource|ContainerResource',
  ValidatingAdmissionPolicy: 'spec.auditAnnotations',
  ValidatingAdmissionPolicyBinding: 'spec.validationActions[]=Audit',
  DeviceClass: 'spec.extendedResourceName',
  CSIDriver: `spec.podInfoOnMount spec.storageCapacity spec.requiresRepublish spec.seLinuxMount spec.tokenRequests
    spec.fsGroupPolicy!ReadWriteOnceWithFSType spec.volumeLifecycleModes[]!Persistent spec.preventPodSchedulingIfMissing`,
  CSIStorageCapacity: '*',
  VolumeAttributesClass: '*',
  FlowSchema: '*',
  PriorityLevelConfiguration: '*',
  IPAddress: '*',
}

/** What a pod's volume or a PersistentVolume can name, and the kubelet cannot mount. */
const unsupportedSources =
  `awsElasticBlockStore azureDisk azureFile cephfs cinder fc flexVolume flocker gcePersistentDisk gitRepo
  glusterfs iscsi photonPersistentDisk portworxVolume quobyte rbd scaleIO storageos vsphereVolume`.split(/\s+/)

/** Only a PersistentVolume can use a CSI driver. */
export function volumeSourceWarnings(volume: unknown, path: string, isInline: boolean): string[] {
  return Object.keys(volume ?? {})
    .filter((source) => at(volume, source) && (unsupportedSources.includes(source) || (isInline && source === 'csi')))
    .map((source) => `${path}.${source} has no effect in this simulation: a pod that mounts it does not start`)
}

/** `prefix` is the path of `object`, with a final dot. */
export function storedFieldWarnings(kind: string, object: unknown, prefix = ''): string[] {
  const rules = (Object.hasOwn(storedFields, kind) && storedFields[kind]?.split(/\s+/)) || []
  const sources = kind === 'PersistentVolume' ? volumeSourceWarnings(at(object, 'spec'), 'spec', false) : []
  return rules
    .flatMap((rule) => {
      const [path = '', operator, values = ''] = rule.split(/([=!])/)
      const isSet = (value: unknown): boolean =>
        Boolean(value) &&
        (operator
          ? values.split('|').includes(String(value)) === (operator === '=')
          : typeof value !== 'object' || Object.keys(value ?? {}).length > 0)
      return path === '*' ? `this ${kind}` : pathsOf(object, path.split('.'), prefix, isSet)
    })
    .map((field) => `${field} has no effect in this simulation`)
    .concat(sources)
}

function pathsOf(value: unknown, keys: readonly string[], path: string, isSet: (value: unknown) => boolean): string[] {
  const [key, ...rest] = keys
  if (key === undefined) return isSet(value) ? [path.slice(0, -1)] : []
  const list = key.replace('[]', '')
  if (list === key) return pathsOf(at(value, key), rest, `${path}${key}.`, isSet)
  return listAt(value, list).flatMap((item, index) => pathsOf(item, rest, `${path}${list}[${index}].`, isSet))
}
