// Installs a daemon on a machine from outside: its binary, a unit file and the link that enables it.
import type { Machine } from '../../simulation/machine.ts'
import { binary } from '../fs/executable.ts'
import { Systemd } from './systemd.ts'
import { adminUnitDirectory, unitName } from './unit-file.ts'

export type Service = {
  readonly name: string
  /** A program of the machine's catalog. */
  readonly executable: string
  readonly args: readonly string[]
  readonly restartMs: number
}

export function enablementLink(name: string): string {
  return `${adminUnitDirectory}/multi-user.target.wants/${unitName(name)}`
}

export function serviceUnit(description: string, service: string, unit = ''): string {
  return `[Unit]\nDescription=${description}\n${unit}\n[Service]\n${service}\n\n[Install]\nWantedBy=multi-user.target\n`
}

/** The service starts at the next boot and always restarts. */
export function installService(machine: Machine, { name, executable, args, restartMs }: Service): void {
  const { disk } = machine
  const [path, unit] = [`/usr/bin/${executable}`, `${adminUnitDirectory}/${name}.service`]
  const command = [path, ...args.map((arg) => (/[\s"'\\]/.test(arg) ? JSON.stringify(arg) : arg))].join(' \\\n  ')
  if (!disk.has(path)) disk.install(path, binary(executable), { mode: 0o755 })
  disk.install(
    unit,
    serviceUnit(
      name,
      `ExecStart=${command}\nRestart=always\nRestartSec=${restartMs / 1000}`,
      'StartLimitIntervalSec=0\n',
    ),
  )
  disk.restore([
    { type: 'symlink', path: enablementLink(name), data: unit, mode: 0o777, uid: 0, gid: 0, modifiedAtMs: 0 },
  ])
  machine.init ??= new Systemd(machine)
  machine.init.reload()
}
