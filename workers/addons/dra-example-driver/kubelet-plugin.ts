// The driver on one node: publishes its devices as a ResourceSlice, registers with the kubelet, and writes a file with the
// container environment variables for each claim on the node. Like cmd/dra-example-kubeletplugin.
import { deepEqual } from '../../apimachinery/deep-equal.ts'
import type { Node } from '../../apis/core/types.ts'
import { registrationOf, socketOf } from '../../apis/resource/driver-sockets.ts'
import { resourceSlices } from '../../apis/resource/resources.ts'
import type {
  AllocatedDeviceStatus,
  Device,
  DeviceRequestAllocationResult,
  ResourceClaim,
  ResourceSlice,
  ResourceSliceSpec,
} from '../../apis/resource/types.ts'
import { nodes, resourceClaims } from '../../apis/resources.ts'
import { type ClientConfig, inClusterConfig } from '../../client-go/kubeconfig.ts'
import { isApiError, RestClient } from '../../client-go/rest-client.ts'
import type { Dra, DraClaim, DraResponse, PreparedDevice } from '../../protocols/dra.ts'
import type { Host } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import { environmentOf } from './container-edits.ts'
import { gpusOf } from './devices.ts'

const deviceClass = 'gpu'
const common = 'common'
const usualDevices = 8
const retryMs = 5000
const maxTries = 5

export async function runKubeletPlugin(host: Host): Promise<number> {
  const { NODE_NAME: nodeName = host.machine.name, NUM_DEVICES: count = `${usualDevices}` } = host.env
  const driver = host.env['DRIVER_NAME'] || 'gpu.example.com'
  const config = clusterConfig(host)
  if (!config) return 1
  const client = new RestClient(host, { ...config, userAgent: 'dra-example-kubeletplugin/v0.4.0' })
  const plugin = new KubeletPlugin(host, client, driver, nodeName, gpusOf(nodeName, Number(count)))
  const stopped = host.signal()
  host.onTerminate(() => stopped.notify())
  plugin.serve()
  await plugin.publish()
  await stopped.wait()
  host.disk.remove(registrationOf(driver))
  return 0
}

class KubeletPlugin {
  readonly #host: Host
  readonly #client: RestClient
  readonly #driver: string
  readonly #nodeName: string
  readonly #devices: readonly Device[]

  constructor(host: Host, client: RestClient, driver: string, nodeName: string, devices: readonly Device[]) {
    this.#host = host
    this.#client = client
    this.#driver = driver
    this.#nodeName = nodeName
    this.#devices = devices
  }

  /** Serves kubelet requests, and registers this driver with the kubelet. */
  serve(): void {
    const { disk, network } = this.#host
    const env = [`KUBERNETES_NODE_NAME=${this.#nodeName}`, `DRA_RESOURCE_DRIVER_NAME=${this.#driver}`]
    this.#writeSpec(common, [{ name: common, containerEdits: { env } }])
    network.listen<Dra>('dra', socketOf(this.#driver), async (exchange) => {
      const { type, claims } = exchange.request
      const responses: Record<string, DraResponse['claims'][string]> = {}
      for (const claim of claims)
        responses[claim.uid] = type === 'NodePrepareResources' ? await this.#prepare(claim) : this.#unprepare(claim)
      exchange.respond({ claims: responses })
    })
    disk.write(registrationOf(this.#driver), '')
  }

  /** Publishes the devices to the cluster, retrying until it succeeds. */
  async publish(): Promise<void> {
    for (;;)
      try {
        return await this.#publishOnce()
      } catch (error) {
        if (!isApiError(error) && !(error instanceof NetworkError)) throw error
        this.#log('E', `"Failed to publish ResourceSlice" err=${JSON.stringify(error.message)}`)
        await this.#host.clock.sleep(retryMs)
      }
  }

  async #publishOnce(): Promise<void> {
    const { metadata } = await this.#client.get<Node>(nodes, '', this.#nodeName)
    const fieldSelector = `spec.driver=${this.#driver},spec.nodeName=${this.#nodeName}`
    const [present] = (await this.#client.list<ResourceSlice>(resourceSlices, '', { fieldSelector })).items
    const generation = present?.spec.pool.generation ?? 1
    const spec: ResourceSliceSpec = {
      driver: this.#driver,
      nodeName: this.#nodeName,
      pool: { name: this.#nodeName, generation, resourceSliceCount: 1 },
      devices: this.#devices,
    }
    if (present && deepEqual(present.spec.devices, spec.devices)) return
    if (present) {
      const pool = { ...spec.pool, generation: generation + 1 }
      await this.#client.update<ResourceSlice>(resourceSlices, { ...present, spec: { ...spec, pool } })
      return
    }
    const owner = { apiVersion: 'v1', kind: 'Node', name: this.#nodeName, uid: metadata.uid ?? '', controller: true }
    const slice = {
      kind: 'ResourceSlice',
      apiVersion: 'resource.k8s.io/v1',
      metadata: { generateName: `${this.#nodeName}-${this.#driver}-`, ownerReferences: [owner] },
      spec,
    }
    await this.#client.create<unknown>(resourceSlices, '', slice)
  }

  async #prepare({ namespace, name, uid }: DraClaim): Promise<DraResponse['claims'][string]> {
    this.#log('I', `"Preparing claim" uid="${uid}" namespace="${namespace}" name="${name}"`)
    try {
      const claim = await this.#client.get<ResourceClaim>(resourceClaims, namespace, name)
      const results = claim.status?.allocation?.devices?.results ?? []
      const own = results.filter(({ driver }) => driver === this.#driver)
      const missing = own.find(({ device }) => !this.#devices.some((one) => one.name === device))
      if (missing)
        return { error: failure(uid, `prepare failed: requested device is not allocatable: ${missing.device}`) }
      const edits = own.map((result) => ({
        name: cdiName(uid, result),
        containerEdits: { env: environmentOf(claim, result) },
      }))
      // The real driver writes the status before this file. The kubelet waits for both.
      this.#writeSpec(uid, edits)
      if (this.#host.env['GPU_DEVICE_STATUS'] === 'true') await this.#reportStatus(namespace, name, own)
      return { devices: own.map((result) => this.#prepared(uid, result)) }
    } catch (error) {
      if (!isApiError(error) && !(error instanceof NetworkError)) throw error
      return { error: failure(uid, error.message) }
    }
  }

  #unprepare({ uid }: DraClaim): DraResponse['claims'][string] {
    this.#host.disk.remove(this.#specFile(uid))
    return {}
  }

  #prepared(uid: string, result: DeviceRequestAllocationResult): PreparedDevice {
    const names = [common, cdiName(uid, result)]
    return {
      requestNames: [result.request],
      poolName: result.pool,
      deviceName: result.device,
      cdiDeviceIds: names.map((one) => `${this.#kind}=${one}`),
    }
  }

  /** Records device details in the claim, where they outlive the devices. The devices are usable even if this fails. */
  async #reportStatus(namespace: string, name: string, own: readonly DeviceRequestAllocationResult[]): Promise<void> {
    const devices = own.map(({ driver, pool, device }): AllocatedDeviceStatus => {
      const { uuid, model, driverVersion } = this.#devices.find((one) => one.name === device)?.attributes ?? {}
      return { driver, pool, device, data: { uuid, model, driverVersion } }
    })
    for (let tries = 0; tries < maxTries; tries++)
      try {
        const claim = await this.#client.get<ResourceClaim>(resourceClaims, namespace, name)
        await this.#client.updateStatus<ResourceClaim>(resourceClaims, {
          ...claim,
          status: { ...claim.status, devices },
        })
        return
      } catch (error) {
        if (isApiError(error, 'Conflict')) continue
        if (!isApiError(error) && !(error instanceof NetworkError)) throw error
        return this.#log('E', `"Failed to update device status on ResourceClaim" err=${JSON.stringify(error.message)}`)
      }
  }

  get #kind(): string {
    return `k8s.${this.#driver}/${deviceClass}`
  }

  #specFile(name: string): string {
    return `/var/run/cdi/${this.#kind.replace('/', '-')}_${name}.json`
  }

  #writeSpec(name: string, devices: readonly unknown[]): void {
    const spec = { cdiVersion: '0.3.0', kind: this.#kind, devices }
    this.#host.disk.write(this.#specFile(name), `${JSON.stringify(spec, null, 2)}\n`)
  }

  #log(level: 'I' | 'E', text: string): void {
    this.#host.stdio.error(`${level} ${text}\n`)
  }
}

function cdiName(uid: string, { device, shareID }: DeviceRequestAllocationResult): string {
  return [uid, device, ...(shareID ? [shareID] : [])].join('-')
}

function failure(uid: string, why: string): string {
  return `error preparing devices for claim ${uid}: ${why}`
}

/** Logs an error and returns undefined if the pod has no in-cluster API configuration. */
function clusterConfig(host: Host): ClientConfig | undefined {
  try {
    return inClusterConfig(host)
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error)
    host.stdio.error(`Error: create client: ${why}\n`)
    return undefined
  }
}
