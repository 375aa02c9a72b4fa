// Add-ons that no preset runs, for the program catalog.
import type { Program } from '../simulation/host.ts'

export const addOnPrograms: Readonly<Record<string, Program>> = {
  'csi-example-driver': async (host) =>
    (await host.load(() => import('../addons/csi-example-driver/main.ts'))).csiExampleDriver(host),
  'gateway-controller': async (host) =>
    (await host.load(() => import('../addons/gateway/controller.ts'))).gatewayController(host),
  'gateway-proxy': async (host) => (await host.load(() => import('../addons/gateway/proxy.ts'))).gatewayProxy(host),
}
