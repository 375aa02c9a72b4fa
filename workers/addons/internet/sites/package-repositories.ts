// The indexes, package files and signing keys of the repositories in os/packages, and Docker's setup files.
import { encodeBase64 } from '#workers/apimachinery/base64.ts'
import { archiveOf, fileNameOf } from '#workers/os/packages/package-file.ts'
import { packagesAt } from '#workers/os/packages/repositories.ts'
import type { Download } from '../download.ts'
import { markerText } from '../marker.ts'

const hosts = [
  '{mirror}.(debian.org|ubuntu.com|centos.org|alpinelinux.org|fedoraproject.org)',
  '(pkgs.k8s.io|apt.kubernetes.io|packages.cloud.google.com|download.docker.com|mirrors.aliyun.com)',
]
const indexes = {
  deb: /\/(dists\/[^/]+\/)?InRelease$/,
  rpm: /\/repodata\/repomd\.xml$/,
  apk: /\/x86_64\/APKINDEX\.tar\.gz$/,
}

/** `url` has no scheme. A package file may lie in any directory below its repository. */
function repositoryFile(url: string): string | undefined {
  for (const format of ['deb', 'rpm', 'apk'] as const) {
    const offeredAt = (base: string) => packagesAt(`https://${base}`, format) ?? packagesAt(`http://${base}`, format)
    if (indexes[format].test(url) && offeredAt(url.replace(indexes[format], ''))) return `${markerText}\n`
    if (!url.endsWith(`.${format}`)) continue
    for (const { index } of url.matchAll(/\//g)) {
      const found = offeredAt(url.slice(0, index))?.find((one) => url.endsWith(`/${fileNameOf(one, format)}`))
      if (found) return archiveOf(found, format)
    }
  }
  return undefined
}

/** An armored block that names its owner. It holds no key: signatures are not checked. */
function signingKey(owner: string): string {
  const data = encodeBase64(`simulated key of ${owner}\n`)
  return `-----BEGIN PGP PUBLIC KEY BLOCK-----\nComment: ${markerText}\n\n${data}\n-----END PGP PUBLIC KEY BLOCK-----\n`
}

const dockerRepo = (system: string): string => `[docker-ce-stable]
name=Docker CE Stable - $basearch
baseurl=https://download.docker.com/linux/${system}/$releasever/$basearch/stable
enabled=1
gpgcheck=1
gpgkey=https://download.docker.com/linux/${system}/gpg
`

const dockerInstaller = `#!/bin/sh
set -e
[ "$(id -u)" = 0 ] || sudo=sudo
if command -v apt-get > /dev/null; then
  . /etc/os-release
  echo "deb https://download.docker.com/linux/$ID $VERSION_CODENAME stable" | $sudo tee /etc/apt/sources.list.d/docker.list > /dev/null
  $sudo apt-get update -qq
  $sudo apt-get install -y -qq docker-ce docker-ce-cli containerd.io
else
  curl -fsSL https://download.docker.com/linux/centos/docker-ce.repo | $sudo tee /etc/yum.repos.d/docker-ce.repo > /dev/null
  $sudo yum install -y -q docker-ce docker-ce-cli containerd.io
fi
`

export const packageRepositorySites: readonly Download[] = [
  {
    url: 'pkgs.k8s.io/core:/stable:/v1.{minor}/(deb/Release.key|rpm/repodata/repomd.xml.key)',
    body: ({ minor }) =>
      packagesAt(`https://pkgs.k8s.io/core:/stable:/v1.${minor}/deb`, 'deb') && signingKey('Kubernetes'),
  },
  {
    url: 'packages.cloud.google.com/(apt/doc/apt-key.gpg|yum/doc/yum-key.gpg|yum/doc/rpm-package-key.gpg)',
    body: () => signingKey('Google Cloud'),
  },
  { url: 'download.docker.com/linux/(debian|ubuntu|centos|rhel)/gpg', body: () => signingKey('Docker') },
  { url: 'download.docker.com/linux/centos/docker-ce.repo', body: () => dockerRepo('centos') },
  { url: 'get.docker.com/', body: () => dockerInstaller },
  {
    url: 'dl.fedoraproject.org/pub/epel/epel-release-latest-{release}.noarch.rpm',
    body: () => repositoryFile('vault.centos.org/centos/epel-release-7-14.x86_64.rpm'),
  },
  ...hosts.map((host): Download => ({ url: `${host}/{path*}`, body: ({ url = '' }) => repositoryFile(url) })),
]
