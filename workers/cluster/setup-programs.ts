// The programs that installation guides use to fetch software.
import type { Program } from '../simulation/host.ts'

export const setupPrograms: Readonly<Record<string, Program>> = {
  ...Object.fromEntries(
    ['add-apt-repository', 'apt-key', 'gpg', 'lsb_release', 'not-simulated', 'yum-config-manager'].map(
      (name): [string, Program] => [
        name,
        async (host) => (await host.load(() => import('../os/packages/repository-tools.ts'))).commands[name]?.(host),
      ],
    ),
  ),
  'update-ca-certificates': async (host) =>
    (await host.load(() => import('../os/packages/update-ca-certificates.ts'))).updateCaCertificates(host),
  git: async (host) => (await host.load(() => import('../clients/git/main.ts'))).git(host),
}
