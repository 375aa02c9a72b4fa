// containerd: the container runtime of a node. Its socket serves its own API and, through a plugin, the CRI. Containers
// keep running when it restarts.

import { logLine } from '../../component-base/logrus.ts'
import { serveSocket } from '../../component-base/unix-socket.ts'
import { binaryVersion } from '../../os/packages/binary-version.ts'
import type { Containerd } from '../../protocols/containerd.ts'
import type { Cri } from '../../protocols/cri.ts'
import type { Host, Program, ServerExchange } from '../../simulation/host.ts'
import { presetContainerdConfig } from '../../well-known/containerd-preset.ts'
import type { ApiService } from './api-service.ts'
import { namespacesDirectory } from './core/image-store.ts'
import { criNamespace } from './core/namespace.ts'
import { Daemon } from './daemon.ts'
import { type ContainerdConfig, configPath, defaultSettings } from './settings.ts'

export const containerd: Program = async (host) => {
  const version = binaryVersion(host, 'containerd') ?? defaultSettings.version
  const config = builtInConfig(host, version) ?? (await host.load(() => import('./config.ts'))).configure(host, version)
  if (typeof config === 'number') return config
  const problem = startProblem(host)
  if (problem) {
    host.stdio.error(`containerd: ${problem}\n`)
    return 1
  }
  logLine(host, 'info', 'starting containerd')
  const daemon = new Daemon(host, config)
  const cri = config.isCriEnabled ? daemon.pods(criNamespace) : undefined
  if (!cri) logLine(host, 'info', 'skip loading plugin "io.containerd.grpc.v1.cri": disabled in the configuration')
  let api: ApiService | undefined
  const loadApi = async (): Promise<ApiService> => {
    const module = await host.load(() => import('./api-service.ts'))
    api ??= new module.ApiService(host, daemon)
    return api
  }
  if (host.fs.access(namespacesDirectory)) await (await loadApi()).recover()
  serveSocket<Containerd>(host, { protocol: 'cri', path: config.socket }, (exchange) => {
    const { request } = exchange
    if ('namespace' in request)
      return api?.handle(exchange, request) ?? loadApi().then((one) => one.handle(exchange, request))
    if (cri) return cri.handle(exchange as ServerExchange<Cri>, request)
    const service = request.type.includes('Image') ? 'ImageService' : 'RuntimeService'
    exchange.respond({ type: 'error', code: 'Unimplemented', message: `unknown service runtime.v1.${service}` })
    return exchange.end()
  })
  logLine(host, 'info', 'containerd successfully booted')
  return host.signal().wait()
}

/** Undefined if there is a command line or a file to parse. */
function builtInConfig({ args, fs }: Host, version: string): ContainerdConfig | undefined {
  const text = fs.tryRead(configPath)
  if (args.length > 0 || (text !== undefined && text !== presetContainerdConfig)) return undefined
  return { ...defaultSettings, version, cgroupDriver: text === undefined ? 'cgroupfs' : 'systemd' }
}

function startProblem({ kernel, pid, fs }: Host): string | undefined {
  const other = [...kernel.machine.processes].find(
    (one) => one.name === 'containerd' && !one.container && one.pid < pid,
  )
  if (other) return `already running as PID ${other.pid}; see systemctl status ${other.unit ?? 'containerd'}`
  return fs.credentials.uid === 0 ? undefined : 'must run as root'
}
