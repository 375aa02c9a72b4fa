// The container runtimes and their clients, for the program catalog.
import { containerd } from '../runtime/containerd/main.ts'
import type { Program } from '../simulation/host.ts'

export function lazy(load: () => Promise<Program>): Program {
  return async (host) => (await host.load(load))(host)
}

export const runtimePrograms: Readonly<Record<string, Program>> = {
  containerd,
  'cri-dockerd': lazy(async () => (await import('../runtime/cri-dockerd/main.ts')).criDockerd),
  crictl: lazy(async () => (await import('../clients/crictl/main.ts')).crictl),
  ctr: lazy(async () => (await import('../clients/ctr/main.ts')).ctr),
  docker: lazy(async () => (await import('../clients/docker/main.ts')).docker),
  dockerd: lazy(async () => (await import('../runtime/dockerd/main.ts')).dockerd),
  nerdctl: lazy(async () => (await import('../clients/docker/main.ts')).nerdctl),
  podman: lazy(async () => (await import('../clients/docker/podman.ts')).podman),
}
