// id, whoami, groups and getent.
import { type Commands, command, Failure, type Invocation, isBusybox, unsupported } from '../admin/command.ts'
import type { Credentials } from '../fs/credentials.ts'
import { configLines } from '../kernel/config-files.ts'
import { isAddress, lookUp } from '../net/name-lookup.ts'
import { credentialsOf, findGroup, findUser, groupName, userName } from './accounts.ts'

/** `groups` includes the primary group. */
function identityOf({ fs, name, operands: [login] }: Invocation): Credentials {
  const user = login === undefined ? undefined : findUser(fs, login)
  if (login !== undefined && !user) throw new Failure(`${name}: '${login}': no such user`)
  const { uid, gid, groups } = user ? credentialsOf(fs, user) : fs.credentials
  const sorted = [gid, ...groups].sort((a, b) => a - b)
  return { uid, gid, groups: [...new Set(isBusybox(fs) ? sorted : [gid, ...sorted])] }
}

const id = command({ usage: '[USER]', flags: 'u|user g|group G|groups n|name', harmless: 'r|real a' }, (invocation) => {
  const { fs, options, print } = invocation
  const { uid, gid, groups } = identityOf(invocation)
  if (options.has('u')) return print(options.has('n') ? userName(fs, uid) : `${uid}`)
  if (options.has('g', 'G'))
    return print(
      (options.has('g') ? [gid] : groups).map((one) => (options.has('n') ? groupName(fs, one) : one)).join(' '),
    )
  if (options.has('n')) throw new Failure('id: cannot print only names or real IDs in default format')
  const label = (number: number, entry?: { name: string }) => (entry ? `${number}(${entry.name})` : number)
  const group = (one: number) => label(one, findGroup(fs, one))
  print(`uid=${label(uid, findUser(fs, uid))} gid=${group(gid)} groups=${groups.map(group).join(',')}`)
})

const whoami = command({}, ({ fs, print }) => {
  const user = findUser(fs, fs.credentials.uid)
  if (!user)
    throw new Failure(`whoami: ${isBusybox(fs) ? 'unknown uid' : 'cannot find name for user ID'} ${fs.credentials.uid}`)
  print(user.name)
})

const groups = command({ usage: '[USER]' }, (invocation) => {
  const names = identityOf(invocation).groups.map((gid) => groupName(invocation.fs, gid))
  invocation.print([...invocation.operands.slice(0, 1), names.join(' ')].join(' : '))
})

const getent = command(
  { usage: '{ passwd | group | hosts } [KEY]...' },
  async ({ host, fs, operands: [database = '', ...keys], print }) => {
    const databases = ['passwd', 'group', 'hosts']
    if (!databases.includes(database)) throw unsupported('getent', `database '${database}'`, databases)
    const lines = configLines(fs.tryRead(`/etc/${database}`))
    if (keys.length === 0) return print(...lines)
    let code = 0
    for (const key of keys) {
      const found =
        database === 'hosts'
          ? await hostLines(host, key)
          : lines.filter((line) => line.split(':')[/^\d+$/.test(key) ? 2 : 0] === key)
      if (found.length === 0) code = 2
      print(...found)
    }
    return code
  },
)

async function hostLines(host: Invocation['host'], name: string): Promise<string[]> {
  const lines = configLines(host.fs.tryRead('/etc/hosts')).filter((line) => line.split(/\s+/).includes(name))
  const format = (address = '', ...names: string[]) => `${address.padEnd(15)} ${names.join(' ')}`
  if (lines.length > 0) return lines.map((line) => format(...line.split(/\s+/)))
  const found = isAddress(name) ? undefined : await lookUp(host, name)
  return found?.found ? found.addresses.map((address) => format(address, found.name)) : []
}

export const commands: Commands = { getent, groups, id, whoami }
