// The release archives of etcd.
import { binary } from '#workers/os/fs/executable.ts'
import { tarball } from '../archive.ts'
import type { Download } from '../download.ts'
import { markerText } from '../marker.ts'

function release(version: string): string | undefined {
  const [, minor] = /^3\.([2-6])\.\d+$/.exec(version) ?? []
  if (minor === undefined) return undefined
  const directory = `etcd-v${version}-linux-amd64`
  const programs = ['etcd', 'etcdctl', ...(Number(minor) >= 5 ? ['etcdutl'] : [])]
  return tarball({
    [`${directory}/README.md`]: `${markerText.replace('file', 'release')}\n`,
    ...Object.fromEntries(programs.map((name) => [`${directory}/${name}`, binary(name, version)])),
  })
}

export const etcdSites: readonly Download[] = [
  'github.com/(etcd-io|coreos)/etcd/releases/download',
  'storage.googleapis.com/etcd',
].map((base) => ({
  url: `${base}/v{version}/etcd-v{version}-linux-amd64.tar.gz`,
  body: ({ version }) => release(version),
}))
