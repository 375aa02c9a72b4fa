import type { Host } from '../../simulation/host.ts'

export function directoryOf({ env }: Host): string {
  return env['PGDATA'] ?? '/var/lib/postgresql/data'
}
