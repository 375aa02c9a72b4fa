// Programs of the database images that manifests put in front of the server's command.
import { credentialsOf, findGroup, findUser } from '../../os/users/accounts.ts'
import { reportNoEffect } from '../../simulation/unsupported.ts'
import type { Behavior } from '../behavior.ts'
import { execCommandLine } from '../entrypoint.ts'
import { exitWith } from '../server-flags.ts'

const policyWithValue = /^(-[imNCp]|--(interleave|membind|cpunodebind|physcpubind|preferred)(=|$))/

/** `numactl POLICY… COMMAND …` */
export const numactl: Behavior =
  ([name = '', ...args]) =>
  (host) => {
    const words = [...args]
    while (words[0]?.startsWith('-')) {
      const flag = words.shift() ?? ''
      if (flag === '--') break
      if (/^(-l|--localalloc)$/.test(flag)) continue
      if (!policyWithValue.test(flag))
        exitWith(host, `numactl: ${flag} is not supported. Only a policy and a command are.`)
      if (/^(-\w|--\w+)$/.test(flag)) words.shift()
    }
    if (words.length === 0) exitWith(host, 'usage: numactl [policy] command args ...')
    reportNoEffect(host, 'The NUMA policy')
    return execCommandLine(host, [name, ...words])
  }

/** `gosu USER[:GROUP] COMMAND …` */
export const gosu: Behavior =
  ([name = '', spec = '', ...words]) =>
  (host) => {
    const { fs } = host
    if (words.length === 0) exitWith(host, 'Usage: gosu user-spec command [args]')
    const fail = (reason: string): never => exitWith(host, `error: failed switching to "${spec}": ${reason}`)
    const numeric = (id: string, type: string, file: string): number =>
      /^\d+$/.test(id) ? Number(id) : fail(`unable to find ${type} ${id}: no matching entries in ${file} file`)
    const [user = '', group] = spec.split(':')
    const account = findUser(fs, user)
    const own = account
      ? credentialsOf(fs, account)
      : { ...fs.credentials, uid: numeric(user, 'user', 'passwd'), gid: 0, groups: [] }
    const credentials = group
      ? { ...own, gid: findGroup(fs, group)?.gid ?? numeric(group, 'group', 'group'), groups: [] }
      : own
    if (!fs.can('SETUID') || !fs.can('SETGID')) fail('operation not permitted')
    return execCommandLine(host, [name, ...words], { fs: fs.with({ credentials }) })
  }
