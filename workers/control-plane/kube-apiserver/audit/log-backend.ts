// Writes audit events to standard output or to a rotated file. Like plugin/pkg/audit/log with lumberjack.
import { klog } from '#workers/component-base/klog.ts'
import { failConfig } from '#workers/component-base/run.ts'
import type { Flags } from '#workers/lib/flags/pflag.ts'
import { attempt } from '#workers/os/fs/errno.ts'
import { dirname } from '#workers/os/fs/path.ts'
import type { Host } from '#workers/simulation/host.ts'

/** Files live in the browser's memory, so larger settings are reduced to these. */
const maxMegabytes = 8
const maxBackups = 2

export function openAuditLog(host: Host, flags: Flags): (line: string) => void {
  const { fs, disk, clock } = host
  const path = flags.string('audit-log-path')
  if (path === '-') return host.stdio.stdout
  const megabytes = Math.min(flags.int('audit-log-maxsize') || maxMegabytes, maxMegabytes)
  const backups = Math.min(flags.int('audit-log-maxbackup') || maxBackups, maxBackups)
  if (megabytes < 0 || backups < 0)
    failConfig("--audit-log-maxsize and --audit-log-maxbackup can't be negative numbers")
  klog(
    host,
    'I',
    'audit.go:520',
    `The audit log rotates at ${megabytes} MB and keeps ${backups} old files (simulation limits: ${maxMegabytes} MB, ${maxBackups} files)`,
  )
  const append = (text: string) => fs.writeFile(path, text, { append: true, mode: 0o600 })
  const opened = attempt(() => {
    fs.mkdir(dirname(path), { recursive: true, mode: 0o700 })
    append('')
    return fs.stat(path).size
  })
  let size =
    typeof opened === 'number' ? opened : failConfig(`ensureLogFile: open ${path}: ${opened.message.toLowerCase()}`)
  const stem = path.replace(/\.[^./]*$/, '')
  const rotate = () => {
    fs.rename(path, `${stem}-${clock.microTimestamp().slice(0, 23).replaceAll(':', '-')}${path.slice(stem.length)}`)
    const rotated = disk.list(`${stem}-`).filter((file) => /^-\d{4}-\d\d-\d\dT/.test(file.slice(stem.length)))
    for (const file of rotated.slice(0, -backups)) fs.unlink(file)
  }
  return (line) => {
    const error = attempt(() => {
      if (size + line.length > megabytes * 2 ** 20) {
        if (disk.has(path)) rotate()
        size = 0
      }
      append(line)
      size += line.length
    })
    if (error)
      klog(
        host,
        'E',
        'metrics.go:110',
        `Error in audit plugin 'log' affecting 1 audit events: ${error.message.toLowerCase()}`,
      )
  }
}
