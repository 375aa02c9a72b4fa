import { expect, it } from 'vitest'
import { machineWorld } from '../../cluster/testing/machine-world.ts'
import { binary } from '../fs/executable.ts'
import { adminPrograms } from './catalog.ts'

it('every command rejects an unknown option by name', async () => {
  const { run, disk } = await machineWorld()
  for (const name of adminPrograms.keys()) {
    disk.install(`/opt/${name}`, binary(name), { mode: 0o755 })
    expect(await run(`/opt/${name} --no-such-option`)).toMatch(
      new RegExp(`^${name}: unrecognized option '--no-such-option'.*\\[1\\]$`, 's'),
    )
  }
})

it('kernel settings last until a reboot, which applies the files in /etc', async () => {
  const { run, disk, wait } = await machineWorld()
  disk.fs.truncate('/swapfile', 2 ** 30)
  expect(await run('swapon /swapfile')).toContain('read swap header failed')
  disk.install('/etc/fstab', '/swapfile none swap sw 0 0\ntmpfs /scratch tmpfs size=8m 0 0\n')
  disk.install('/etc/sysctl.d/a.conf', 'vm.swappiness = 5\n')
  disk.install('/etc/selinux/config', 'SELINUX=enforcing\n')
  await run(
    'mkswap /swapfile',
    'swapon -a',
    'swapoff -a',
    'modprobe -r br_netfilter',
    'sysctl kernel.panic=9',
    'apt-get install selinux-utils',
  )
  expect(await run('swapon --show', 'sysctl net.bridge.bridge-nf-call-iptables')).toMatch(/^sysctl: cannot stat /)
  await run('reboot')
  await wait(15)
  expect(await run('sysctl -n vm.swappiness kernel.panic net.bridge.bridge-nf-call-iptables')).toBe('5\n0\n1\n')
  expect(await run('free -m')).toMatch(/Swap: +1023 +0 +1023/)
  expect(await run('df -h /scratch')).toBe(
    'Filesystem      Size  Used Avail Use% Mounted on\ntmpfs           8.0M     0  8.0M   0% /scratch\n',
  )
  expect(await run('getenforce', 'setenforce 0', 'getenforce')).toBe('Enforcing\nPermissive\n')
  expect(await run('modprobe -r bridge')).toBe('modprobe: FATAL: Module bridge is in use.\n[1]')
})

it('a tmpfs is empty again after umount', async () => {
  const { run, disk } = await machineWorld()
  await run('mount -t tmpfs tmpfs /mnt')
  disk.fs.writeFile('/mnt/a', '')
  expect(await run('mount -o remount,ro /mnt', 'findmnt -n /mnt')).toMatch(/^\/mnt tmpfs tmpfs ro,/)
  expect(await run('umount /mnt', 'umount /mnt', 'mount -t tmpfs tmpfs /mnt')).toBe('umount: /mnt: not mounted.\n[32]')
  expect(disk.fs.readdir('/mnt')).toEqual([])
})

it('a new user has no privileges until sudoers grants them', async () => {
  const { run, disk } = await machineWorld()
  const asDev = (line: string) => run(`sudo -u dev ${line}`)
  expect(await run('useradd -m dev', 'id dev')).toBe('uid=1000(dev) gid=1000(dev) groups=1000(dev)\n')
  for (const line of [
    'systemctl stop kubelet',
    'pkill kubelet',
    'modprobe sctp',
    'sysctl kernel.panic=1',
    'apt-get install psmisc',
    'useradd x',
  ])
    expect(await asDev(line)).toMatch(/(denied|not permitted).*\[\d+\]$/s)
  expect(await asDev('sudo id')).toBe('dev is not in the sudoers file.\n[1]')
  disk.install('/etc/sudoers.d/dev', 'dev ALL=(root) NOPASSWD: /bin/whoami\n')
  expect(await asDev('sudo whoami')).toBe('root\n')
  expect(await asDev('sudo id')).toMatch(/^Sorry, user dev is not allowed/)
  await run('usermod -aG sudo dev')
  expect(await asDev('sudo id -u')).toBe('0\n')
})
