// lsns: lists the namespaces that processes are in.
import type { ProcessInfo } from '../../simulation/host.ts'
import { namespaceInode, namespaceTypes } from '../kernel/namespaces.ts'
import { userName } from '../users/accounts.ts'
import { type Commands, command, Failure } from './command.ts'

const lsns = command(
  { flags: 'p|task= t|type= n|noheadings', harmless: 'l|list u|notruncate' },
  ({ host, fs, options, print }) => {
    const [pid, type] = [options.get('task'), options.get('type')]
    if (pid !== undefined && !/^\d+$/.test(pid)) throw new Failure(`lsns: invalid PID argument: '${pid}'`)
    const types = namespaceTypes.filter((one) => type === undefined || one === type)
    if (types.length === 0) throw new Failure(`lsns: unknown namespace type: ${type}`)
    const processes = host.processes.list().filter(({ uid }) => uid === fs.credentials.uid || fs.can('SYS_PTRACE'))
    const namespaces = new Map<number, { type: string; members: ProcessInfo[] }>()
    for (const info of processes)
      for (const one of types) {
        const inode = namespaceInode(info.process?.container?.isolation, one)
        namespaces.set(inode, { type: one, members: [...(namespaces.get(inode)?.members ?? []), info] })
      }
    const rows = [...namespaces]
      .filter(([, { members }]) => pid === undefined || members.some((one) => one.pid === Number(pid)))
      .sort(([a], [b]) => a - b)
      .flatMap(([inode, { type: name, members }]) =>
        members
          .slice(0, 1)
          .map((first) => [inode, name, members.length, first.pid, userName(fs, first.uid), first.argv.join(' ')]),
      )
    if (rows.length === 0) return 1
    const header = options.has('n') ? [] : [['NS', 'TYPE', 'NPROCS', 'PID', 'USER', 'COMMAND']]
    const table = [...header, ...rows].map((row) => row.map(String))
    const align = (cell: string, column: number) => {
      const width = Math.max(...table.map((row) => row[column]?.length ?? 0))
      return column === 1 || column >= 4 ? cell.padEnd(width) : cell.padStart(width)
    }
    return print(...table.map((row) => row.map(align).join(' ').trimEnd()))
  },
)

export const commands: Commands = { lsns }
