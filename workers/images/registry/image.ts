import { binaries } from '../../os/fs/executable.ts'
import type { ImageBehavior } from '../behavior.ts'
import { lazyProgram } from '../entrypoint.ts'
import { alpine } from '../operating-systems/image.ts'
import { isKnownBefore } from '../version.ts'

const registry = lazyProgram(async () => (await import('./server.ts')).registry)

const config = `version: 0.1
storage:
  filesystem:
    rootdirectory: /var/lib/registry
http:
  addr: :5000
`

const entrypoint = `#!/bin/sh
case "$1" in
  *.yaml|*.yml) set -- registry serve "$@" ;;
  serve|garbage-collect|help|-*) set -- registry "$@" ;;
esac
exec "$@"
`

export const registryImage: ImageBehavior = {
  repositories: ['docker.io/library/registry'],
  userland: 'busybox',
  distribution: alpine,
  commands: { registry },
  binDirectory: '/usr/bin',
  files: {
    '/entrypoint.sh': { text: entrypoint, mode: 0o755 },
    '/etc/docker/registry/config.yml': config,
    '/var/lib/registry': {},
  },
  versionedFiles: (version) => (/^2\.([0-6]\.|7\.0)/.test(version) ? binaries('/usr/bin', ['htpasswd']) : {}),
  forVersion: (known) => (isKnownBefore(known, '3') ? {} : { files: { '/etc/distribution/config.yml': config } }),
  memoryBytes: 8 << 20,
}
