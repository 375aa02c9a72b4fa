// The simulated package repositories, by URL.

import {
  appArmorPackage,
  caCertificatesPackage,
  containerdPackage,
  sshServerPackage,
  sudoPackage,
  toolPackages,
} from './distribution-packages.ts'
import { everydayPackages } from './everyday-packages.ts'
import { kubernetesRepositories } from './kubernetes-repositories.ts'
import type { Package, PackageFormat, PackageRepository } from './package.ts'
import { runtimeRepositories } from './runtime-packages.ts'

/** `repository` is the URL for apt and the ID for yum. */
export type Candidate = Package & { readonly repository: string; readonly url?: string }

const distribution = [
  ...toolPackages,
  appArmorPackage,
  caCertificatesPackage,
  containerdPackage,
  sshServerPackage,
  sudoPackage,
]

const withoutDebianTools = distribution.filter(({ name }) => !/^(apt|dpkg)/.test(name))

const named: readonly PackageRepository[] = [
  { url: /^https?:\/\/[\w.]+\.(debian\.org|ubuntu\.com)\//, format: 'deb', packages: distribution },
  {
    url: /^https?:\/\/\w+\.centos\.org\//,
    format: 'rpm',
    packages: withoutDebianTools.filter((one) => one !== containerdPackage),
  },
  { url: /^https?:\/\/[\w-]+\.alpinelinux\.org\//, format: 'apk', packages: withoutDebianTools },
  // Container runtimes
  ...runtimeRepositories,

  // Kubernetes
  ...kubernetesRepositories,
]

/** The everyday packages fill in for names that no other repository at the URL has. */
function withEverydayPackages(url: string, pattern: RegExp, format: PackageFormat): PackageRepository {
  const others = named.filter((one) => one.format === format && one.url.test(url)).flatMap(({ packages }) => packages)
  const packages = everydayPackages(format).filter(({ name }) => !others.some((one) => one.name === name))
  return { url: pattern, format, packages }
}

const repositories: readonly PackageRepository[] = [
  ...named,
  withEverydayPackages('http://deb.debian.org/debian', /^https?:\/\/[\w.]+\.(debian\.org|ubuntu\.com)\//, 'deb'),
  withEverydayPackages('http://vault.centos.org/centos', /^https?:\/\/\w+\.centos\.org\//, 'rpm'),
  withEverydayPackages('https://dl-cdn.alpinelinux.org/alpine', /^https?:\/\/[\w-]+\.alpinelinux\.org\//, 'apk'),
  // What EPEL has is in the base repository here.
  { url: /^https?:\/\/\w+\.fedoraproject\.org\/pub\/epel\//, format: 'rpm', packages: [] },
]

export const allPackages: readonly Package[] = repositories.flatMap(({ packages }) => packages)

/** Virtual packages, and the names in other distributions. */
const providers: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'bind-tools': 'bind9-dnsutils',
    'bind-utils': 'bind9-dnsutils',
    dnsutils: 'bind9-dnsutils',
    'conntrack-tools': 'conntrack',
    'dnf-plugins-core': 'yum-utils',
    gnupg2: 'gnupg',
    'gpg-agent': 'gnupg-agent',
    'nfs-server': 'nfs-kernel-server',
    'nfs-utils': 'nfs-common',
    'nmap-ncat': 'netcat-openbsd',
    'httpd-tools': 'apache2-utils',
    iproute: 'iproute2',
    iputils: 'iputils-ping',
    'libselinux-utils': 'selinux-utils',
    nc: 'netcat-openbsd',
    netcat: 'netcat-openbsd',
    'openssh-clients': 'openssh-client',
    'procps-ng': 'procps',
    'vim-enhanced': 'vim',
  }),
)

export function providerOf(name: string): string {
  return providers.get(name) ?? name
}

/** Mirrors that guides switched to when Google's repositories were removed. */
const mirrors = [
  ['//mirrors.aliyun.com/kubernetes/', '//packages.cloud.google.com/'],
  ['//mirrors.aliyun.com/docker-ce/', '//download.docker.com/'],
] as const

/** Newest versions first. Undefined if the URL is outside the simulation. */
export function packagesAt(url: string, format: PackageFormat): Candidate[] | undefined {
  const repository = url.replace(/\/+$/, '')
  const original = mirrors.reduce((text, [mirror, source]) => text.replace(mirror, source), repository)
  const found = repositories.filter((one) => one.format === format && one.url.test(original))
  return found.length === 0
    ? undefined
    : found.flatMap(({ packages }) => packages.map((one) => ({ ...one, repository, url: repository })))
}

/** Compares the numbers in two versions from left to right. */
export function compareVersions(a: string, b: string): number {
  const [left = [], right = []] = [a, b].map((version) => (version.match(/\d+/g) ?? []).map(Number))
  return (
    left.map((part, at) => part - (right[at] ?? -1)).find((difference) => difference !== 0) ??
    left.length - right.length
  )
}
