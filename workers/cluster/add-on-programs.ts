// Add-ons that no preset runs, for the program catalog.
import type { Program } from '../simulation/host.ts'

export const addOnPrograms: Readonly<Record<string, Program>> = {
  'csi-example-driver': async (host) =>
    (await host.load(() => import('../addons/csi-example-driver/main.ts'))).csiExampleDriver(host),
  ...Object.fromEntries(
    ['exportfs', 'rpc.nfsd', 'showmount'].map((name): [string, Program] => [
      name,
      async (host) => (await host.load(() => import('../addons/nfs-server/main.ts'))).commands[name]?.(host),
    ]),
  ),
  'cert-manager-controller': async (host) =>
    (await host.load(() => import('../addons/cert-manager/main.ts'))).certManager(host),
  traefik: async (host) => (await host.load(() => import('../addons/traefik/main.ts'))).traefik(host),
  'gateway-controller': async (host) =>
    (await host.load(() => import('../addons/gateway/controller.ts'))).gatewayController(host),
  'gateway-proxy': async (host) => (await host.load(() => import('../addons/gateway/proxy.ts'))).gatewayProxy(host),
}
