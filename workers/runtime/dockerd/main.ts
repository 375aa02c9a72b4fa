// dockerd: the Docker daemon. It keeps its containers in containerd's namespace `moby`.
// Unlike Docker: containerd also stores its images, and applies its restart policies and networks.

import { localClusters } from '#common/recording/local-clusters.ts'
import { dockerIsDown, relay } from '../../component-base/dockershim.ts'
import { logLine } from '../../component-base/logrus.ts'
import { serveSocket } from '../../component-base/unix-socket.ts'
import { attempt } from '../../os/fs/errno.ts'
import { binaryVersion } from '../../os/packages/binary-version.ts'
import { findGroup, findUser } from '../../os/users/accounts.ts'
import type { Containerd, ContainerdCall, ContainerdResponse } from '../../protocols/containerd.ts'
import type { Host, Program } from '../../simulation/host.ts'
import { keepCause } from '../../simulation/keep-cause.ts'
import { reportNoEffect } from '../../simulation/unsupported.ts'
import { criAddress } from '../../well-known/cri-endpoint.ts'
import { readDaemonConfig } from './daemon-config.ts'

const systemContainerd = '/run/containerd/containerd.sock'
const managedDirectory = '/run/docker/containerd'
const connectAttempts = 50

export const dockerd: Program = async (host) => {
  const fail = (message: string): never => {
    host.stdio.error(`${message}\n`)
    return host.exit(1)
  }
  const version = binaryVersion(host, 'dockerd') ?? ''
  const { showsVersion, containerdPath, cgroupDriver, liveRestore, insecureRegistries, ignored } = readDaemonConfig(
    host,
    fail,
  )
  if (showsVersion) return host.stdio.stdout(`Docker version ${version}, build simulated\n`)
  if (host.fs.credentials.uid !== 0) fail('dockerd needs to be started with root privileges.')
  const other = host.processes.list().find(({ process, pid }) => process?.name === 'dockerd' && pid < host.pid)
  if (other)
    fail(`failed to start daemon, ensure docker is not running: process with PID ${other.pid} is still running`)
  logLine(host, 'info', 'Starting up')
  for (const key of ignored) reportNoEffect(host, `Setting ${key}`, (text) => logLine(host, 'warning', text))
  const address = criAddress(
    containerdPath || (host.fs.access(systemContainerd) ? systemContainerd : startContainerd(host)),
  )
  // minikube starts the daemon of its nodes with --insecure-registry for the Service range.
  const isMinikubeNode = host.machine.name !== 'laptop' && host.address.startsWith(`${localClusters.minikube.subnet}.`)
  const serviceRange = isMinikubeNode ? ['10.96.0.0/12'] : []
  const registries = {
    insecure: [...insecureRegistries, ...serviceRange, '127.0.0.0/8'],
    directories: ['/etc/docker/certs.d'],
  }
  const route = { namespace: 'moby', cgroupDriver, registries }
  const call = (request: ContainerdCall): Promise<boolean> =>
    host.network.call<Containerd>('cri', address, { ...request, ...route }).then(
      () => true,
      () => false,
    )
  const unavailable = `connection error: desc = "transport: Error while dialing: dial ${address}: timeout": unavailable`
  // Like a socket that systemd holds, it accepts connections before the daemon is ready.
  let waiting: (() => void)[] | undefined = []
  // Docker closes its API before it stops containers, so a kubelet cannot restart them in the meantime.
  let isStopping = false
  // Like Docker's bridge driver.
  attempt(() => host.fs.writeFile('/proc/sys/net/ipv4/ip_forward', '1'))
  attempt(() => host.processes.exec(['modprobe', '-a', 'overlay', 'br_netfilter'], { quiet: true }))
  if (!findGroup(host.fs, 'docker')) attempt(() => host.fs.writeFile('/etc/group', 'docker:x:990:\n', { append: true }))
  // As with Docker Desktop, the laptop's user needs no sudo.
  const uid = host.machine.name === 'laptop' ? findUser(host.fs, 'user')?.uid : undefined
  serveSocket<Containerd>(
    host,
    { protocol: 'cri', path: '/run/docker.sock', uid, gid: findGroup(host.fs, 'docker')?.gid ?? 0 },
    (exchange) => {
      const { request } = exchange
      // A kubelet or crictl that is pointed at this socket speaks gRPC to an HTTP server.
      if (!('namespace' in request)) {
        const message = 'connection error: desc = "error reading server preface: http2: frame too large"'
        return exchange.respond({ type: 'error', code: 'Unavailable', message })
      }
      if (isStopping) return exchange.respond({ type: 'error', code: 'Unknown', message: dockerIsDown })
      const forward = () =>
        relay(host, exchange, { address, request: { ...request, ...route }, unavailable }, (response) =>
          response.type === 'Server.Info'
            ? {
                ...response,
                info: {
                  ...response.info,
                  docker: { version, cgroupDriver, liveRestore, insecureRegistries: registries.insecure },
                },
              }
            : inDockerWords(response),
        )
      return waiting ? void waiting.push(keepCause(host, forward)) : forward()
    },
    (exit) =>
      host.spawn(async () => {
        isStopping = true
        if (!liveRestore) await call({ type: 'Tasks.StopAll' })
        exit()
      }),
  )
  for (let tries = 0; !(await call({ type: 'Containers.Restore' })); tries++) {
    if (tries === connectAttempts) fail(`failed to start daemon: failed to dial containerd: ${unavailable}`)
    await host.clock.sleep(tries * 20)
  }
  const queued = waiting
  waiting = undefined
  for (const forward of queued) forward()
  logLine(host, 'info', 'API listen on /run/docker.sock')
  return host.signal().wait()
}

/** Without a system containerd, dockerd runs one of its own, with the CRI plugin off. Returns its socket. */
function startContainerd(host: Host): string {
  const [config, socket] = [`${managedDirectory}/containerd.toml`, `${managedDirectory}/containerd.sock`]
  host.disk.write(
    config,
    `version = 2\ndisabled_plugins = ["io.containerd.grpc.v1.cri"]\n\n[grpc]\n  address = "${socket}"\n`,
  )
  const { stderr } = host.stdio
  const start = (): void =>
    host.processes
      .start('containerd', { args: ['--config', config], stderr })
      .onExit(() => host.clock.after(1000, start))
  start()
  return socket
}

function inDockerWords(response: ContainerdResponse): ContainerdResponse {
  if (response.type !== 'error') return response
  const [, name, reason = ''] =
    /failed to resolve reference "(?:docker\.io\/(?:library\/)?)?([^"]+)": (.*)/.exec(response.message) ?? []
  if (name === undefined) return response
  const message = reason.endsWith('not found')
    ? `manifest for ${name} not found: manifest unknown: manifest unknown`
    : reason.endsWith('no basic auth credentials')
      ? `Head "${name}": no basic auth credentials`
      : reason.endsWith('401 Unauthorized')
        ? 'unauthorized: authentication required'
        : reason.startsWith('pull access denied')
          ? `pull access denied for ${name.replace(/:[^:/]+$/, '')}, repository does not exist or may require 'docker login': denied: requested access to the resource is denied`
          : reason.replace(/failed to do request: Head "(.*?\/v2\/)[^"]*"/, 'Get "$1"')
  return { type: 'error', code: 'Unknown', message: `Error response from daemon: ${message}` }
}
