// getenforce, setenforce and sestatus. The mode is state; no policy is enforced.
import { type Commands, command, Failure } from './command.ts'

const getenforce = command({}, ({ host, print }) =>
  print(host.kernel.state.selinux.replace(/^./, (first) => first.toUpperCase())),
)

const setenforce = command({ usage: '[ Enforcing | Permissive | 1 | 0 ]' }, ({ host, fs, operands }) => {
  const { state } = host.kernel
  const mode = operands.join(' ').toLowerCase()
  if (!/^(enforcing|permissive|1|0)$/.test(mode))
    throw new Failure('usage:  setenforce [ Enforcing | Permissive | 1 | 0 ]')
  if (state.selinux === 'disabled') throw new Failure('setenforce: SELinux is disabled')
  if (!fs.can('MAC_ADMIN')) throw new Failure('setenforce:  setenforce() failed')
  state.selinux = mode === '1' || mode === 'enforcing' ? 'enforcing' : 'permissive'
})

const sestatus = command({}, ({ host, fs, print }) => {
  const { selinux } = host.kernel.state
  const row = (label: string, value = 'error') => print(`${label}:`.padEnd(32) + value)
  row('SELinux status', selinux === 'disabled' ? selinux : 'enabled')
  if (selinux === 'disabled') return
  row('Current mode', selinux)
  row('Mode from config file', /^SELINUX=(\w+)/m.exec(fs.tryRead('/etc/selinux/config') ?? '')?.[1])
})

export const commands: Commands = { getenforce, sestatus, setenforce }
