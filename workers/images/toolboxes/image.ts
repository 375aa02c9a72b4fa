// Images that people run to debug a network. They have tools and no server.

import { notSupported } from '../../apimachinery/not-supported.ts'
import { binary } from '../../os/fs/executable.ts'
import { systemGroups, systemUsers } from '../../os/fs/skeleton.ts'
import type { ImageBehavior } from '../behavior.ts'
import { alpine } from '../operating-systems/image.ts'
import { exitWith } from '../server-flags.ts'

const script = (text: string) => ({ text: `#!/bin/sh\n${text}\n`, mode: 0o755 })

const notSimulated: ImageBehavior['commands'] = Object.fromEntries(
  'drill iperf3 mtr nmap socat tcpdump tshark'
    .split(' ')
    .map((name) => [name, () => async (host) => exitWith(host, notSupported(name), 127)]),
)

export const toolboxImages: readonly ImageBehavior[] = [
  {
    repositories: ['docker.io/nicolaka/netshoot'],
    userland: 'busybox',
    distribution: alpine,
    commands: notSimulated,
    binDirectory: '/usr/bin',
    tools: ['bash', 'curl', 'dig', 'host', 'jq', 'openssl', 'ss', 'vim'],
    files: { '/usr/bin/zsh': { text: binary('bash'), mode: 0o755 } },
    memoryBytes: 4 << 20,
  },
  {
    repositories: ['docker.io/curlimages/curl', 'quay.io/curl/curl', 'docker.io/alpine/curl'],
    userland: 'busybox',
    distribution: alpine,
    commands: {},
    tools: ['curl'],
    files: {
      '/entrypoint.sh': script('case $1 in -*) ;; *) command -v "$1" >/dev/null && exec "$@" ;; esac\nexec curl "$@"'),
    },
    forVersion: () => ({
      files: {
        '/etc/passwd': `${systemUsers}curl_user:x:100:101::/home/curl_user:/sbin/nologin\n`,
        '/etc/group': `${systemGroups}curl_group:x:101:curl_user\n`,
        '/home/curl_user': { uid: 100, gid: 101 },
      },
    }),
    memoryBytes: 1 << 20,
  },
]
