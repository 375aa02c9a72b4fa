// An unpacked image: its files and the programs behind its executables. All containers of an image share one.
import { memoize } from '../apimachinery/memoize.ts'
import { binaries, binary } from '../os/fs/executable.ts'
import type { FileSystem } from '../os/fs/file-system.ts'
import { buildImage, type ImageFiles } from '../os/fs/image.ts'
import type { Inode } from '../os/fs/inode.ts'
import { absolutePath, basename } from '../os/fs/path.ts'
import { type Distribution, debian, systemImage } from '../os/packages/system-image.ts'
import { toolNames } from '../os/tools/catalog.ts'
import type { StoredImage } from '../protocols/containerd.ts'
import type { Mount } from '../protocols/cri.ts'
import { canonicalRepository } from '../well-known/image-aliases.ts'
import type { ContainerContext, ImageBehavior } from './behavior.ts'

export type ImageContents = Pick<ImageBehavior, 'commands' | 'memoryBytes' | 'idleCpuMillis' | 'requestCpuMs'> & {
  readonly root: Inode
  /** The cluster component that the image ships, as named in the program catalog. */
  readonly component?: string
  /** The program to assume for a command that is not among the known files. */
  assumeProgram(command: string): string | undefined
  /** Files to assume for one container. Its volumes are on `node`, and `exists` looks in `root`. */
  assumeFiles?(context: ContainerContext, node: FileSystem, exists: (path: string) => boolean): ImageFiles
  /** For one container with image volumes: the source of such a mount. */
  imageDirectory?(mount: Mount, context: ContainerContext): Inode | undefined
  /** Wraps the output of the container's first process. */
  watchOutput?(context: ContainerContext, output: Output): Output
}

type Output = (stream: 'stdout' | 'stderr', text: string) => void

const adminTools =
  'addgroup adduser chroot df groups id kill mount mountpoint nproc nsenter pidof su swapoff swapon sync umount whoami'

export const userlands = {
  busybox: memoize((distribution: Distribution) =>
    systemImage(distribution, [
      ...toolNames.busybox,
      ...`${adminTools} ash busybox sh free ip killall lsmod modprobe netstat pgrep pkill ps rmmod sysctl uptime`.split(
        ' ',
      ),
    ]),
  ),
  debian: memoize((distribution: Distribution) => systemImage(distribution, debianTools())),
  'debian-base': memoize((distribution: Distribution) =>
    systemImage(
      distribution,
      debianTools().filter((name) => name !== 'curl'),
    ),
  ),
}

function debianTools(): string[] {
  return [
    ...toolNames.debian,
    ...`${adminTools} bash dash sh findmnt getent groupadd groupdel useradd userdel usermod`.split(' '),
  ]
}

export const busybox: Distribution = {
  files: { '/etc/passwd': 'root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/home:/bin/false\n' },
}

const maxCachedImages = 200
const cache = new Map<string, ImageContents>()

/** Contents are immutable, so machines and clusters can share them. */
export function cachedContents(key: string, unpack: () => ImageContents): ImageContents {
  const contents = cache.get(key) ?? unpack()
  if (cache.size >= maxCachedImages) cache.clear()
  cache.set(key, contents)
  return contents
}

/** The file that the image's own command line names by path, if it is one of `programs`. */
export function entrypointFile({ config }: StoredImage, programs: readonly string[], version = ''): ImageFiles {
  const [command = ''] = [...(config.Entrypoint ?? []), ...(config.Cmd ?? [])]
  if (!command.includes('/') || !programs.includes(basename(command))) return {}
  return {
    [absolutePath('/', command).replace(/^\/s?bin\//, '/usr$&')]: {
      text: binary(basename(command), version),
      mode: 0o755,
    },
  }
}

/** Layouts differ between the releases of an image, so its own programs are found in `/` and in any bin directory. */
export function ownProgram(command: string, programs: readonly string[]): string | undefined {
  return /(^\.?|\/s?bin)\/[^/]+$/.test(command) ? programs.find((name) => name === basename(command)) : undefined
}

/** By the end of the repository name: the program if it has another name, and its idle use of CPU (millis) and memory (MiB). */
const components: Readonly<Record<string, readonly [cpu: number, memory: number, program?: string]>> = {
  'cert-manager-controller': [1, 25],
  'cloud-controller-manager': [1, 10],
  coredns: [2, 14],
  'csi-example-driver': [1, 10],
  'dra-example-driver': [1, 10, 'dra-example-kubeletplugin'],
  etcd: [22, 46],
  'ingress-nginx/controller': [1, 10, 'nginx-ingress-controller'],
  'k8s-minikube/storage-provisioner': [2, 10, 'storage-provisioner'],
  'kube-apiserver': [41, 232],
  'kube-controller-manager': [15, 51],
  'kube-network-policies': [1, 17, 'netpol'],
  'kube-proxy': [1, 18],
  'kube-scheduler': [6, 24],
  'kube-webhook-certgen': [1, 10],
  'library/traefik': [1, 24, 'traefik'],
  'local-path-provisioner': [1, 9],
  'metrics-server': [4, 19],
  'nginx-gateway-fabric': [2, 30, 'gateway-controller'],
  'nginx-gateway-fabric/nginx': [1, 20, 'gateway-proxy'],
}

const busyboxComponents: Readonly<Record<string, ImageFiles>> = {
  etcd: binaries('/usr/local/bin', ['etcdctl', 'etcdutl']),
  'nginx-ingress-controller': {
    '/wait-shutdown': { text: '#!/bin/sh\nkill 1\nwhile kill -0 1; do sleep 1; done\n', mode: 0o755 },
  },
}

/** `component:release`. The control plane's images had a shell until 1.18. */
const distroless = /^(kube-(apiserver|controller-manager|scheduler):(?!v1\.1[0-8]\.)|coredns:|metrics-server:)/
const withoutTools = memoize((distribution: Distribution) => systemImage(distribution, []))

/** Undefined for any other image. Unlike the real images, those that `distroless` does not list all have a shell. */
export function componentContents(image: StoredImage): ImageContents | undefined {
  if (
    image.standIn ||
    image.base ||
    // Monitoring charts use forks of kube-webhook-certgen.
    !/\/kube-webhook-certgen$|^(registry\.k8s\.io|docker\.io\/rancher|gcr\.io\/k8s-minikube|ghcr\.io\/nginx|quay\.io\/jetstack|docker\.io\/library(?=\/traefik$))\//.test(
      canonicalRepository(image.repository),
    )
  )
    return undefined
  const found = Object.entries(components).find(([name]) => image.repository.endsWith(`/${name}`))
  if (!found) return undefined
  const [name, [idleCpuMillis, mebibytes, component = name]] = found
  const [, release = ''] = /:(v[^:/]+)$/.exec(image.repoTags[0] ?? '') ?? []
  return cachedContents(`${image.repository}:${release}`, () => {
    const extra = busyboxComponents[component]
    const files = {
      ...binaries('/usr/bin', [component], release),
      ...entrypointFile(image, [component], release),
      ...extra,
    }
    const userland = distroless.test(`${component}:${release}`) ? withoutTools : userlands.debian
    return {
      root: buildImage(files, extra ? userlands.busybox(busybox) : userland(debian)),
      component,
      commands: {},
      idleCpuMillis,
      memoryBytes: mebibytes * 2 ** 20,
      assumeProgram: (command) => ownProgram(command, [component]),
    }
  })
}
