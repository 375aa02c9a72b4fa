import { call, facts, missingMembers } from '../core/system.ts'

const read = (path: string): string => (call('fileType', path) ? call('readFile', path).trim() : '')

function userInfo(): object {
  const accounts = read('/etc/passwd')
    .split('\n')
    .map((line) => line.split(':'))
  const [username, , , , , homedir, shell] = accounts.find(([, , uid]) => Number(uid) === facts.uid) ?? []
  return { uid: facts.uid, gid: facts.gid, username, homedir, shell }
}

function networkInterfaces(): object {
  const entry = (device: string, address: string, netmask: string, bits: number): object[] => [
    {
      address,
      netmask,
      family: 'IPv4',
      mac: read(`/sys/class/net/${device}/address`),
      internal: device === 'lo',
      cidr: `${address}/${bits}`,
    },
  ]
  return { lo: entry('lo', '127.0.0.1', '255.0.0.0', 8), eth0: entry('eth0', facts.address, '255.255.255.0', 24) }
}

function cpus(): object[] {
  const model = /^model name\s*: (.*)/m.exec(read('/proc/cpuinfo'))?.[1] ?? 'unknown'
  return Array.from({ length: facts.cpus }, () => ({
    model,
    speed: 0,
    get times(): object {
      call('noEffect', 'Counting CPU time in os.cpus()')
      return { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 }
    },
  }))
}

export default {
  ...missingMembers('os', 'getPriority setPriority'),
  EOL: '\n',
  devNull: '/dev/null',
  arch: (): string => 'x64',
  machine: (): string => 'x86_64',
  endianness: (): string => 'LE',
  platform: (): string => 'linux',
  type: (): string => 'Linux',
  release: (): string => read('/proc/version').split(' ')[2] ?? '',
  version: (): string => /#.*/.exec(read('/proc/version'))?.[0] ?? '',
  hostname: (): string => facts.hostname,
  homedir: (): string => process.env['HOME'] ?? '/',
  tmpdir: (): string => process.env['TMPDIR'] ?? '/tmp',
  availableParallelism: (): number => facts.cpus,
  totalmem: (): number => facts.memoryBytes,
  freemem: (): number => call('usage').freeBytes,
  loadavg: (): number[] => [0, 1, 2].map((at) => Number(read('/proc/loadavg').split(' ')[at] ?? 0)),
  uptime: (): number => Math.round((call('now') - facts.bootedAtMs) / 10) / 100,
  cpus,
  networkInterfaces,
  userInfo,
}
