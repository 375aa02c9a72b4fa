import { expect, it } from 'vitest'
import { machineWorld } from '../../cluster/testing/machine-world.ts'

async function withUnits(units: Record<string, string>) {
  const world = await machineWorld()
  for (const [name, text] of Object.entries(units)) world.disk.install(`/etc/systemd/system/${name}`, text)
  return world
}

it('a reboot starts what is enabled, whether or not it was running', async () => {
  const { run, wait } = await machineWorld()
  await run('systemctl stop kubelet', 'systemctl disable containerd', 'reboot')
  await wait(15)
  expect(await run('systemctl is-active kubelet containerd sshd')).toBe('active\ninactive\nactive\n')
  expect(await run('journalctl -b -1 -u kubelet -n 1 -o cat')).toMatch(/^Stopped kubelet/)
})

it('a checkpoint resumes stopped units, kernel settings and tmpfs contents', async () => {
  const [before, after] = [await machineWorld(), await machineWorld()]
  await before.run('systemctl stop kubelet', 'sysctl vm.swappiness=1', 'mount -t tmpfs tmpfs /mnt')
  before.disk.fs.writeFile('/mnt/a', 'kept')
  const [entries, state] = JSON.parse(JSON.stringify([before.disk.changes(), before.machine.runtimeState()]))
  after.machine.powerOff()
  after.disk.restore(entries)
  after.machine.powerOn(state)
  expect(await after.run('systemctl is-active kubelet containerd', 'sysctl -n vm.swappiness')).toBe(
    'inactive\nactive\n1\n',
  )
  expect(after.disk.readText('/mnt/a')).toBe('kept')
})

it('a service gets its drop-ins, instance, environment and user', async () => {
  const { run } = await withUnits({
    'a@.service': '[Service]\nEnvironment="X=1 2"\nExecStart=/bin/false\n',
    'a@.service.d/b.conf': `[Service]\nUser=nobody\nExecStart=\nExecStart=job 99 0 %i $X \\\n \${X} "a b"\n`,
  })
  expect(await run('systemctl start a@one', 'journalctl -t job -o cat', 'ps -C job -o user=')).toBe(
    'one|1|2|1 2|a b\nnobody\n',
  )
})

it.each([
  ['no', 1, 'failed'],
  ['on-failure', 0, 'dead'],
  ['on-failure', 1, 'auto-restart'],
  ['always', 0, 'auto-restart'],
])('Restart=%s after exit code %d leads to %s', async (policy, code, state) => {
  const { run, wait } = await withUnits({
    'a.service': `[Service]\nExecStart=job 1 ${code}\nRestart=${policy}\nRestartSec=1min`,
  })
  await run('systemctl start a')
  await wait(2)
  expect(await run('systemctl show -P SubState a')).toBe(`${state}\n`)
})

it('a service that keeps failing hits the start limit', async () => {
  const { run, wait } = await withUnits({ 'a.service': '[Service]\nExecStart=/missing\nRestart=always' })
  await run('systemctl start a')
  await wait(2)
  expect(await run('systemctl status a')).toMatch(
    /failed \(Result: exit-code\).*203\/EXEC.*counter is at 5.*repeated too quickly.*\[3\]$/s,
  )
})

it('dependencies start first, and their failure or stop propagates', async () => {
  const app = (needed: string) => `[Unit]\nRequires=${needed}\nAfter=${needed}\n[Service]\nExecStart=job 99 0 app`
  const { run } = await withUnits({
    'good.service':
      '[Service]\nType=oneshot\nRemainAfterExit=yes\nExecStart=job 1 0 one\nExecStart=job 1 0 two\nExecStop=job 0 0 bye',
    'bad.service': '[Service]\nType=oneshot\nExecStart=job 0 1',
    'a.service': app('good.service'),
    'b.service': app('bad.service'),
  })
  expect(
    await run('systemctl start a', 'systemctl stop good', 'journalctl -t job -o cat', 'systemctl is-active a'),
  ).toBe('one\ntwo\napp\nbye\ninactive\n[3]')
  expect(await run('systemctl start b')).toMatch(/^A dependency job for b.service failed/)
})

it('a timer runs its service until it is stopped', async () => {
  const { run, wait } = await withUnits({
    'a.service': '[Service]\nType=oneshot\nExecStart=job 0 0 tick',
    'a.timer': '[Timer]\nOnActiveSec=5\nOnUnitActiveSec=10',
  })
  await run('systemctl start a.timer')
  await wait(20)
  await run('systemctl stop a.timer')
  await wait(20)
  expect(await run('journalctl -t job -o cat')).toBe('tick\ntick\n')
})

it('masked and invalid units do not start, and unsupported settings are reported', async () => {
  const { run } = await withUnits({ 'a.service': '[Service]\nPrivateTmp=yes' })
  expect(await run('systemctl -q mask --now kubelet', 'systemctl start kubelet')).toBe(
    'Failed to start kubelet.service: Unit kubelet.service is masked.\n[1]',
  )
  expect(await run('systemctl -q unmask kubelet', 'systemctl start kubelet')).toBe('')
  expect(await run('systemctl start a', 'journalctl -u a')).toMatch(
    /bad unit file setting.*a.service:2: .*'PrivateTmp'.*no ExecStart=/s,
  )
})

it('signals stop, continue and kill a service', async () => {
  const { run, wait } = await withUnits({ 'a.service': '[Service]\nExecStart=job 1 0' })
  await run('systemctl start a', 'pkill -STOP job')
  await wait(5)
  expect(await run('ps -C job -o stat=', 'killall -CONT job', 'pgrep job')).toBe('T\n[1]')
  expect(await run('pkill -9 kubelet', 'systemctl status kubelet')).toContain('code=killed, status=9/KILL')
})

it('--runtime enables and masks a unit until the next reboot', async () => {
  const { run, wait } = await machineWorld()
  await run('systemctl disable kubelet', 'systemctl mask --runtime containerd')
  expect(await run('systemctl enable --runtime kubelet')).toContain('/run/systemd/system/multi-user.target.wants/')
  expect(await run('systemctl is-enabled kubelet containerd')).toBe('enabled-runtime\nmasked-runtime\n')
  await run('reboot')
  await wait(15)
  expect(await run('systemctl is-enabled kubelet containerd')).toBe('disabled\nenabled\n')
})
