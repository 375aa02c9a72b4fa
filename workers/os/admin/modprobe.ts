// modprobe, rmmod and lsmod.
import { isKnownModule, kernelRelease, loadModule, usersOfModule } from '../kernel/modules.ts'
import { type Commands, command, Failure, type Invocation, unsupported } from './command.ts'

function unload({ host, fs, name, warn }: Invocation, module: string): void {
  const { state, machine } = host.kernel
  if (!fs.can('SYS_MODULE')) return warn(`${name}: ERROR: could not remove '${module}': Operation not permitted`)
  const holdsContainers = module === 'overlay' && [...machine.processes].some(({ container }) => container)
  if (holdsContainers || usersOfModule(state, module).length > 0)
    return warn(`${name}: FATAL: Module ${module} is in use.`)
  state.modules = state.modules.filter((other) => other !== module)
  if (module !== 'br_netfilter') return
  state.sysctl = Object.fromEntries(Object.entries(state.sysctl).filter(([key]) => !key.startsWith('net.bridge.')))
}

const modprobe = command({ usage: 'MODULE...', flags: 'a|all r|remove n|dry-run q|quiet v|verbose' }, (invocation) => {
  const { host, fs, options, operands, print, warn } = invocation
  if (operands.length === 0) throw new Failure('modprobe: ERROR: missing parameters. See -h.')
  if (operands.length > 1 && !options.has('a', 'r'))
    throw unsupported('modprobe', `module parameter '${operands[1]}' (use -a for several modules)`)
  for (const module of operands.map((one) => one.replaceAll('-', '_'))) {
    if (!isKnownModule(module))
      return options.has('q')
        ? 1
        : warn(`modprobe: FATAL: Module ${module} not found in directory /lib/modules/${kernelRelease}`)
    if (host.kernel.state.modules.includes(module) !== options.has('r')) continue
    if (options.has('v'))
      print(options.has('r') ? `rmmod ${module}` : `insmod /lib/modules/${kernelRelease}/kernel/${module}.ko.xz`)
    if (options.has('n')) continue
    if (options.has('r')) unload(invocation, module)
    else if (fs.can('SYS_MODULE')) loadModule(host.kernel.state, module)
    else warn(`modprobe: ERROR: could not insert '${module}': Operation not permitted`)
  }
})

const rmmod = command({ usage: 'MODULE...' }, (invocation) => {
  if (invocation.operands.length === 0) throw new Failure('rmmod: ERROR: missing module name.')
  for (const module of invocation.operands)
    if (invocation.host.kernel.state.modules.includes(module)) unload(invocation, module)
    else invocation.warn(`rmmod: ERROR: Module ${module} is not currently loaded`)
})

const lsmod = command({}, ({ fs, print }) => {
  print('Module                  Size  Used by')
  for (const line of fs.readFile('/proc/modules').split('\n').slice(0, -1)) {
    const [name = '', size = '', count, users = ''] = line.split(' ')
    print(`${name.padEnd(19)} ${size.padStart(8)}  ${count} ${users.slice(0, -1)}`.trimEnd())
  }
})

export const commands: Commands = { lsmod, modprobe, rmmod }
