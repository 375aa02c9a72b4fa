// pg_hba.conf. Unlike PostgreSQL: the rules deny nobody and their order is ignored. They only decide whether the model can be
// sure that a client needs its password.
import { inRange, ipRange } from '../../simulation/net/ip-range.ts'

type Login = { readonly user: string; readonly database: string; readonly address: string }

/** What initdb and the entrypoint write, without the comments. */
export function defaultRules(method: string): string {
  return `local all all trust\nhost all all 127.0.0.1/32 trust\nhost all all all ${method}\n`
}

/** Whether a rule may admit this remote client by something other than its stored password. */
export function mayWaivePassword(rules: string, { user, database, address }: Login): boolean {
  const lines = rules
    .replace(/\\\r?\n|#.*|"/g, '')
    .replace(/,[ \t]+/g, ',')
    .split('\n')
  return lines.some((line) => {
    const [type = '', databases = '', users = '', network = '', ...rest] = line.trim().split(/\s+/)
    if (type.startsWith('include')) return true
    if (!type.startsWith('host') || rest.some((word) => /^(md5|password|scram-sha-256|reject)$/.test(word)))
      return false
    return mayName(databases, database) && mayName(users, user) && mayContain(network, address)
  })
}

/** Groups, files and regular expressions may stand for any name. */
function mayName(list: string, name: string): boolean {
  return list.split(',').some((one) => one === name || /^(all$|same(user|role|group)$|[+@/])/.test(one))
}

function mayContain(network: string, address: string): boolean {
  if (/^[\d.]+\/\d+$/.test(network)) return inRange(address, ipRange(network))
  return !/^(127\.|localhost$)|:/.test(network)
}
