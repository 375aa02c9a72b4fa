// agnhost mounttest: writes files and reports their file system, mode, owner and content.
import { attempt, ErrnoError } from '../../os/fs/errno.ts'
import type { FileSystem } from '../../os/fs/file-system.ts'
import type { Subcommand } from './subcommand.ts'

const newContent = 'mount-tester new file\n'
const newModes = ['0644', '0666', '0660', '0777']
/** The magic number of ext4 in statfs(2). */
const diskType = 0xef53
const retryMs = 2000

/** Like Go's FileMode.String: `dgtrwxrwxrwx`. */
function goMode(mode: number, isDirectory: boolean): string {
  const special = `${isDirectory ? 'd' : ''}${mode & 0o4000 ? 'u' : ''}${mode & 0o2000 ? 'g' : ''}${mode & 0o1000 ? 't' : ''}`
  return (special || '-') + 'rwxrwxrwx'.replaceAll(/./g, (letter, at: number) => (mode & (0o400 >> at) ? letter : '-'))
}

function content(fs: FileSystem, path: string): string {
  return `content of file "${path}": ${fs.readFile(path)}`
}

type Step = readonly [flag: string, failure: string, report: (fs: FileSystem, path: string) => string]

/** Tests rely on this order: a file is written before it is examined. */
const steps: readonly Step[] = [
  [
    'fs_type',
    'error from statfs',
    (fs, path) => `mount type of "${path}": ${fs.locate(path).mount.type === 'tmpfs' ? 'tmpfs' : diskType}`,
  ],
  ...newModes.map(
    (mode): Step => [
      `new_file_${mode}`,
      'error writing new file',
      (fs, path) => {
        fs.with({ umask: 0 }).writeFile(path, newContent, { mode: Number.parseInt(mode, 8) })
        return content(fs, path)
      },
    ],
  ),
  [
    'file_mode',
    'error from Stat',
    (fs, path) => `mode of file "${path}": ${goMode(fs.stat(path).mode, fs.stat(path).type === 'directory')}`,
  ],
  [
    'file_perm',
    'error from Stat',
    (fs, path) => `perms of file "${path}": ${goMode(fs.stat(path).mode & 0o777, false)}`,
  ],
  [
    'file_owner',
    'error from stat',
    (fs, path) => `owner UID of "${path}": ${fs.stat(path).uid}\nowner GID of "${path}": ${fs.stat(path).gid}`,
  ],
  ['file_content', 'error reading file content for', content],
]

export const mounttest: Subcommand = {
  flags: `${steps.map(([flag]) => flag).join(' ')} file_content_in_loop retry_time:int=180 break_on_expected_content:bool=true`,
  async run({ host: { fs, stdio, clock }, flags }) {
    const cause = ({ path, message }: ErrnoError) => `open ${path}: ${message.toLowerCase()}`
    let code = 0
    for (const [flag, failure, report] of steps) {
      const path = flags.string(flag)
      if (path === '') continue
      const line = attempt(() => report(fs, path))
      if (line instanceof ErrnoError) code = 1
      stdio.stdout(`${line instanceof ErrnoError ? `${failure} "${path}": ${cause(line)}` : line}\n`)
    }
    const watched = flags.string('file_content_in_loop')
    let line: string | ErrnoError = ''
    for (let waitedMs = 0; watched !== '' && waitedMs < flags.int('retry_time') * 1000; waitedMs += retryMs) {
      line = attempt(() => content(fs, watched))
      stdio.stdout(
        line instanceof ErrnoError ? `Error reading file ${watched}: ${cause(line)}, retrying\n` : `${line}\n`,
      )
      if (typeof line === 'string' && flags.bool('break_on_expected_content')) {
        if (fs.tryRead(watched) === newContent) break
        stdio.stdout(`Unexpected content. Expected: ${newContent}. Retrying\n`)
      }
      await clock.sleep(retryMs)
    }
    return line instanceof ErrnoError ? 1 : code
  },
}
