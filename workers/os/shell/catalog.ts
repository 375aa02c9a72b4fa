// The shells by program name. They load on first use.
import type { Program } from '../../simulation/host.ts'

export const shellPrograms: ReadonlyMap<string, Program> = new Map(
  ['ash', 'bash', 'dash', 'sh'].map((name): [string, Program] => [
    name,
    async (host) => (await host.load(() => import('./invocation.ts'))).runShell(host, name),
  ]),
)
