// dpkg.
import { type Commands, command, Failure, type Invocation } from '../admin/command.ts'
import { matchesWildcard, table } from '../admin/format.ts'
import { Installer, pathsOf } from './installer.ts'
import { formatDatabase, type InstalledPackage, type Package } from './package.ts'

export async function unpackAndConfigure(
  { print }: Invocation,
  installer: Installer,
  packages: readonly Package[],
): Promise<void> {
  const added = packages.filter(({ name }) => !installer.find(name))
  for (const one of packages) {
    const before = installer.find(one.name)
    await installer.install(one)
    print(`Unpacking ${one.name} (${one.version})${before ? ` over (${before.version})` : ''} ...`)
  }
  // Services start after everything is unpacked, so the kubelet has kubeadm's drop-in. An upgrade restarts none.
  for (const one of added) installer.restartReconfigured(one)
  for (const one of added) installer.startService(one)
  print(...packages.map(({ name, version }) => `Setting up ${name} (${version}) ...`))
}

export function removeAll(
  { print }: Invocation,
  installer: Installer,
  packages: readonly InstalledPackage[],
  purge: boolean,
): void {
  for (const one of packages) {
    print(`Removing ${one.name} (${one.version}) ...`)
    installer.remove(one, purge)
  }
}

function list({ options, operands, print, warn }: Invocation, { installed }: Installer): void {
  const found = installed.filter(
    ({ name }) => operands.length === 0 || operands.some((pattern) => matchesWildcard(pattern, name)),
  )
  for (const pattern of operands)
    if (!found.some(({ name }) => matchesWildcard(pattern, name)))
      warn(`dpkg-query: no packages found matching ${pattern}`)
  if (options.has('get-selections'))
    return print(...found.map(({ name, isHeld }) => `${name}\t\t\t\t\t${isHeld ? 'hold' : 'install'}`))
  if (found.length === 0) return
  const rows = found.map(({ name, version, description, isHeld }) => [
    isHeld ? 'hi' : 'ii',
    name,
    version,
    'amd64',
    description,
  ])
  const [head = '', ...lines] = table([['||/', 'Name', 'Version', 'Architecture', 'Description'], ...rows], [3, 14, 12])
  print(
    'Desired=Unknown/Install/Remove/Purge/Hold',
    '| Status=Not/Inst/Conf-files/Unpacked/halF-conf/Half-inst/trig-aWait/Trig-pend',
    '|/ Err?=(none)/Reinst-required (Status,Err: uppercase=bad)',
    head,
    `+++${head
      .slice(3)
      .replace(/ (?=\w)/g, '-')
      .replace(/[^-]/g, '=')}`,
    ...lines,
  )
}

const dpkg = command(
  {
    usage: '[PACKAGE | FILE]...',
    flags: 'i|install r|remove P|purge l|list L|listfiles s|status S|search get-selections print-architecture',
  },
  async (invocation) => {
    const { options, operands, print, warn } = invocation
    const installer = new Installer(invocation, 'deb')
    if (options.has('print-architecture')) return print('amd64')
    if (options.has('l', 'get-selections')) return list(invocation, installer)
    if (options.given.length !== 1 || operands.length === 0)
      throw new Failure('dpkg: error: need one action option and its arguments', 2)
    if (options.has('i', 'r', 'P') && !installer.isWritable)
      throw new Failure('dpkg: error: requested operation requires superuser privilege', 2)
    if (options.has('i'))
      return unpackAndConfigure(
        invocation,
        installer,
        installer.withDependencies(await installer.readArchives(operands)),
      )
    if (options.has('r', 'P')) {
      const doomed = installer.withDependents(operands)
      const dependent = doomed.find(({ name }) => !operands.includes(name))
      if (dependent) throw new Failure(`dpkg: dependency problems prevent removal: ${dependent.name} depends on it.`)
      for (const name of operands)
        if (!installer.find(name)) warn(`dpkg: warning: ignoring request to remove ${name} which isn't installed`, 0)
      return removeAll(invocation, installer, doomed, options.has('P'))
    }
    for (const operand of operands) {
      const found = options.has('S') ? installer.ownerOf(operand) : installer.find(operand)
      if (!found)
        warn(
          `dpkg-query: ${options.has('S') ? `no path found matching pattern ${operand}` : `package '${operand}' is not installed`}`,
        )
      else if (options.has('S')) print(`${found.name}: ${operand}`)
      else print(...(options.has('L') ? pathsOf(found) : [formatDatabase([found]).trimEnd()]))
    }
  },
)

export const commands: Commands = { dpkg }
