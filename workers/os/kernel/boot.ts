// Early boot: the work of systemd-modules-load, systemd-sysctl and the fstab generator.
import type { Machine } from '../../simulation/machine.ts'
import { attempt, ErrnoError } from '../fs/errno.ts'
import { configFiles, configLines } from './config-files.ts'
import { applyMount, enableSwap, readFstab } from './fstab.ts'
import { loadModule } from './modules.ts'
import { parameterFiles, writeParameter } from './parameters.ts'
import { mountProc } from './procfs.ts'
import { mountSys } from './sysfs.ts'

/** A machine that resumes from a checkpoint keeps /run and gets its mounts back. */
export function mountSystemFiles(machine: Machine, isResumed: boolean): void {
  const { disk, kernel, spec } = machine
  if (!isResumed) for (const path of ['/run', '/sys']) disk.remove(path)
  for (const path of ['/run/systemd/system/', '/proc/', '/sys/']) disk.write(path, '')
  attempt(() => {
    mountProc(disk.fs, { machine })
    mountSys(disk.fs, machine)
  })
  const { mounts } = kernel
  kernel.mounts = []
  for (const request of mounts) attempt(() => applyMount(disk.fs, request, spec.memoryBytes, kernel))
}

/** Unlike systemd, a failed fstab entry is only reported: there is no console for emergency mode. */
export function configureKernel(
  { disk: { fs }, kernel, spec }: Machine,
  report: (service: string, message: string) => void,
): void {
  const linesOf = (paths: readonly string[]) => paths.flatMap((path) => configLines(fs.tryRead(path)))
  kernel.hostname = linesOf(['/etc/hostname'])[0] ?? kernel.hostname
  const selinux = linesOf(['/etc/selinux/config'])
  kernel.selinux =
    (['enforcing', 'permissive'] as const).find((mode) => selinux.includes(`SELINUX=${mode}`)) ?? 'disabled'
  for (const name of linesOf(['/etc/modules', ...configFiles(fs, ['/etc/modules-load.d', '/usr/lib/modules-load.d'])]))
    if (!loadModule(kernel, name.replaceAll('-', '_')))
      report('systemd-modules-load', `Failed to find module '${name}'`)
  for (const line of linesOf(parameterFiles(fs))) {
    const [name = '', value = ''] = line.replace(/^-/, '').split(/\s*=\s*/)
    const error = attempt(() => writeParameter(kernel, name.replaceAll('/', '.'), value))
    if (error instanceof ErrnoError)
      report(
        'systemd-sysctl',
        `Couldn't write '${value}' to '${name.replaceAll('.', '/')}', ignoring: ${error.message}`,
      )
  }
  for (const entry of readFstab(fs)) {
    if (entry.target === '/' || entry.options.includes('noauto')) continue
    const error = attempt(() => {
      if (entry.type === 'swap') return enableSwap(fs, kernel, entry.source)
      if (!fs.access(entry.target)) fs.mkdir(entry.target, { recursive: true })
      applyMount(fs, entry, spec.memoryBytes, kernel)
    })
    if (error instanceof ErrnoError)
      report('systemd-fstab-generator', `Failed to activate ${entry.source}: ${error.message}`)
  }
}
