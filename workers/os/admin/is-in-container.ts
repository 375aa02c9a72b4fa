import type { ContainerScope, Host } from '../../simulation/host.ts'

export function containerOf(host: Host): ContainerScope | undefined {
  return host.processes.list().find(({ pid }) => pid === host.pid)?.process?.container
}

export function isInContainer(host: Host): boolean {
  return containerOf(host) !== undefined
}

/** In a RUN step, a program reports what the simulation lacks and goes on. The step then becomes a stand-in layer. */
export function isInBuildStep(host: Host): boolean {
  return containerOf(host)?.isBuildStep === true
}
