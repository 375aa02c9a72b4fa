// cri-dockerd: dockershim as a service of its own, for kubelets from 1.24 on.

import { notSupported } from '../../apimachinery/not-supported.ts'
import { dockerInfo, dockerIsDown, serveDockershim } from '../../component-base/dockershim.ts'
import { logLine } from '../../component-base/logrus.ts'
import { flagTable } from '../../lib/flags/flag-table.ts'
import { parseLine } from '../../lib/flags/pflag.ts'
import { binaryVersion } from '../../os/packages/binary-version.ts'
import type { Program } from '../../simulation/host.ts'
import { reportNoEffect } from '../../simulation/unsupported.ts'
import { criAddress } from '../../well-known/cri-endpoint.ts'

const flagDefinitions = flagTable(
  'container-runtime-endpoint=unix:///var/run/cri-dockerd.sock network-plugin=cni pod-infra-container-image version:bool',
)

export const criDockerd: Program = async (host) => {
  const fail = (message: string): never => {
    logLine(host, 'fatal', message)
    return host.exit(1)
  }
  const { flags, args } = parseLine(host.args, flagDefinitions, fail)
  const version = binaryVersion(host, 'cri-dockerd')
  if (flags.bool('version')) return host.stdio.stdout(`cri-dockerd ${version} (HEAD)\n`)
  if (args[0] !== undefined) fail(`unknown command: ${args[0]}`)
  if (flags.string('network-plugin') !== 'cni') fail(notSupported('a --network-plugin other than cni'))
  if (
    flags.has('pod-infra-container-image') &&
    !/\/pause(-amd64)?:[\d.]+$/.test(flags.string('pod-infra-container-image'))
  )
    reportNoEffect(host, 'Flag --pod-infra-container-image', (text) => logLine(host, 'warning', text))
  // `fd://` is the socket of cri-docker.socket.
  const endpoint = flags.string('container-runtime-endpoint').replace(/^fd:\/\/$/, '/run/cri-dockerd.sock')
  if (host.fs.credentials.uid !== 0) fail(`failed to listen on "${endpoint}": permission denied`)
  if (host.processes.isActive('docker')) await host.clock.sleep(200)
  const docker = (await dockerInfo(host)) ?? fail(`failed to get docker version from dockerd: ${dockerIsDown}`)
  logLine(host, 'info', `Setting cgroupDriver ${docker.cgroupDriver}`)
  try {
    serveDockershim(host, criAddress(endpoint).slice('unix:'.length), docker.version)
  } catch {
    fail(`failed to listen on "${endpoint}": address already in use`)
  }
  logLine(host, 'info', 'Start cri-dockerd grpc backend')
  return host.signal().wait()
}
