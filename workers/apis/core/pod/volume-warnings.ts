// Warnings for deprecated and removed volume types. Like pkg/api/pod/warnings.go.
import type { Volume } from '../types.ts'

const deprecated: Readonly<Record<string, string>> = {
  photonPersistentDisk: 'photonPersistentDisk: deprecated in v1.11, non-functional in v1.16+',
  gitRepo: 'gitRepo: deprecated in v1.11, and disabled by default in v1.33+',
  scaleIO: 'scaleIO: deprecated in v1.16, non-functional in v1.22+',
  flocker: 'flocker: deprecated in v1.22, non-functional in v1.25+',
  storageos: 'storageOS: deprecated in v1.22, non-functional in v1.25+',
  quobyte: 'quobyte: deprecated in v1.22, non-functional in v1.25+',
  glusterfs: 'glusterfs: deprecated in v1.25, non-functional in v1.26+',
  cephfs: 'cephfs: deprecated in v1.28, non-functional in v1.31+',
  rbd: 'rbd: deprecated in v1.28, non-functional in v1.31+',
}

export function volumeWarnings(volumes: readonly Volume[], path: string): string[] {
  return volumes.flatMap((volume, i) => {
    const types = Object.keys(volume).filter((type) => Object.hasOwn(deprecated, type))
    const empty = volume.projected?.sources?.some((source) => Object.keys(source).length === 0) ?? false
    return [
      ...types.map((type) => `${path}[${i}].${deprecated[type]}`),
      ...(empty ? [`volume ${JSON.stringify(volume.name)} (Projected) has no sources provided`] : []),
    ]
  })
}
