// The configurations of gcr.io/distroless, which follow from an image's name and tag.
// Source: static/static.bzl and nodejs/nodejs.bzl in github.com/GoogleContainerTools/distroless.
import { versionLabel } from '../../protocols/registry.ts'
import type { KnownImage } from '../known-image.ts'

const nodeReleases: readonly string[] = '24.11.0 22.21.1 20.19.5 18.20.8'.split(' ')

/** Every distroless image sets this. One without it was pulled by an earlier release, and remains an ordinary stand-in. */
export const certificatesVariable = 'SSL_CERT_FILE=/etc/ssl/certs/ca-certificates.crt'
export const debugPathVariable = 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/busybox'
export const nodePath = '/nodejs/bin/node'

/** Undefined where the image may have a shell: a digest can be that of a debug tag, and older Python images include one. */
export function distrolessImage(repository: string, tag: string): KnownImage | undefined {
  const [, family, line] = /^gcr\.io\/distroless\/([a-z]+)(\d*)/.exec(repository) ?? []
  if (!family || tag.includes(':') || /python.*-debian(9|10|11)$/.test(repository)) return undefined
  const isDebug = tag.includes('debug')
  const image = {
    repository,
    layers: 3,
    env: [certificatesVariable, ...(isDebug ? [debugPathVariable] : [])],
    ...(tag.includes('nonroot') && { user: '65532', workingDir: '/home/nonroot' }),
  }
  if (/^(static|base|cc)$/.test(family))
    return { ...image, megabytes: family === 'static' ? 0.8 : 8, ...(isDebug && { entrypoint: ['/busybox/sh'] }) }
  if (family !== 'nodejs') return { ...image, megabytes: 60, entrypoint: ['/app'] }
  const major = line || (/^\d\d\b/.exec(tag)?.[0] ?? '18')
  const version = nodeReleases.find((one) => one.startsWith(`${major}.`)) ?? `${major}.0.0`
  return { ...image, megabytes: 50, entrypoint: [nodePath], labels: { [versionLabel]: version } }
}
