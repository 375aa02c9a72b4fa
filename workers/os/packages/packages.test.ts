import { beforeAll, describe, expect, it } from 'vitest'
import { simulatedVersion as minor, simulatedMinor } from '#common/recording/kubernetes-version.ts'
import { newestPatches } from '../../apimachinery/minor-releases.ts'
import { machineWorld } from '../../cluster/testing/machine-world.ts'
import { binary } from '../fs/executable.ts'

const version = 'kubeadm version -o short'

it('a simulated, held, declined or impossible installation changes nothing', async () => {
  const { run, disk } = await machineWorld()
  await run('apt-mark hold kubelet')
  const before = disk.changes()
  expect(await run(`apt-get install -s kubeadm=${minor}.3-*`)).toContain(
    `Inst kubeadm [${minor}.2-1.1] (${minor}.3-1.1`,
  )
  expect(await run('apt-get install -y kubelet')).toMatch(/without --allow-change-held-packages.\n\[100\]$/)
  expect(await run(`apt-get install -y kubeadm=${minor}.1-1.1`)).toMatch(/without --allow-downgrades.\n\[100\]$/)
  expect(await run('apt-get remove kubeadm')).toMatch(/Abort.\n\[1\]$/)
  expect(await run('apt-get install kubeadm missing')).toContain('Unable to locate package missing')
  expect(disk.changes()).toEqual(before)
})

it('an upgrade replaces binaries, keeps configuration and skips held packages', async () => {
  const { run, disk } = await machineWorld()
  disk.install('/etc/default/kubelet', 'mine')
  await run('apt-mark hold kubectl', 'apt-get upgrade -y')
  const newest = `${minor}.${newestPatches[simulatedMinor]}`
  expect(await run(version, 'dpkg -l kube*')).toMatch(
    new RegExp(`^v${newest}\n.*hi  kubectl +${minor}.2.*ii  kubelet +${newest}`, 's'),
  )
  expect(disk.readText('/etc/default/kubelet')).toBe('mine')
})

it('removing a package removes its service, and installing the file brings it back', async () => {
  const { run, disk } = await machineWorld()
  await run('apt-get remove -y containerd')
  expect([disk.has('/usr/bin/containerd'), await run('pidof containerd')]).toEqual([false, '[1]'])
  await run('apt-get download containerd', 'dpkg -i containerd_2.1.5-1_amd64.deb')
  expect(await run('systemctl is-active containerd', 'dpkg -S /bin/containerd')).toBe(
    'active\ncontainerd: /bin/containerd\n',
  )
})

it('apt offers only what its sources list', async () => {
  const { run, disk } = await machineWorld()
  disk.install('/etc/apt/sources.list.d/kubernetes.list', 'deb [signed-by=/k.gpg] https://example.com/deb/ /\n')
  expect(await run('apt-get update')).toMatch(/outside this simulation.*\[100\]$/s)
  expect(await run('apt-cache madison kubeadm')).toBe('')
})

it('yum follows its repository files, and rpm reads the result', async () => {
  const { run, disk } = await machineWorld()
  for (const name of ['yum', 'rpm']) disk.install(`/usr/bin/${name}`, binary(name), { mode: 0o755 })
  disk.install('/var/lib/rpm/Packages', '')
  disk.install('/etc/yum.repos.d/k.repo', '[k]\nbaseurl=https://pkgs.k8s.io/core:/stable:/v1.36/rpm/\nexclude=kube*\n')
  expect(await run('yum install -y kubeadm')).toMatch(/^No package kubeadm available/)
  expect(await run('yum install -qy kubeadm-1.36.3 --disableexcludes=k', 'rpm -qa', version)).toBe(
    'cri-tools-1.36.0-1.1.x86_64\nkubeadm-1.36.3-1.1.x86_64\nv1.36.3\n',
  )
  expect(await run('rpm -e cri-tools')).toContain('Failed dependencies')
})

// The expected behavior is from yum(8), dnf(8) and rpm(8). Each case continues from the one before.
describe('an RPM system', () => {
  let world: Awaited<ReturnType<typeof machineWorld>>
  beforeAll(async () => {
    world = await machineWorld()
    for (const name of ['yum', 'dnf', 'rpm']) world.disk.install(`/usr/bin/${name}`, binary(name), { mode: 0o755 })
    world.disk.install('/var/lib/rpm/Packages', '')
    world.disk.install(
      '/etc/yum.repos.d/k.repo',
      '[k]\nname=K8s\nbaseurl=https://pkgs.k8s.io/core:/stable:/v1.36/rpm/\n',
    )
  })
  const absent = /package kubectl is not installed\n\[1\]$/

  it.each([
    ['yum repolist', /^repo id +repo name +status\nk +K8s +\d+\n$/],
    ['yum makecache', /^Metadata Cache Created\n$/],
    ['dnf install -y missing', /^No match for argument: missing\nError: Unable to find a match: missing\n\[1\]$/],
    ['yum list installed', /^Error: No matching Packages to list\n\[1\]$/],
    [
      'yum update -y kubectl; rpm -q kubectl',
      /available, but not installed\.\nNo packages marked for update\npackage kubectl is not installed\n\[1\]$/,
    ],
    ['dnf upgrade -y kubectl', /Error: No packages marked for upgrade\.\n\[1\]$/],
    ['yum install --assumeno kubectl; rpm -q kubectl', absent],
    ['yum install -qy --downloadonly --downloaddir=/tmp kubectl-1.36.2; rpm -q kubectl', absent],
    ['rpm -i /tmp/kubectl-1.36.2-1.1.x86_64.rpm; rpm -qf /usr/bin/kubectl', /^kubectl-1.36.2-1.1.x86_64\n$/],
    ['rpm -i /tmp/kubectl-1.36.2-1.1.x86_64.rpm', /^\tpackage kubectl-1.36.2-1.1.x86_64 is already installed\n\[1\]$/],
    ['rpm -qi kubectl-1.36.2', /^Name {8}: kubectl\nVersion {5}: 1.36.2\nRelease {5}: 1.1\n/],
    [
      'yum list kubectl',
      /^Installed Packages\nkubectl.x86_64 +1.36.2-1.1 .*\nAvailable Packages\nkubectl.x86_64 +1.36.4-1.1 +k\n$/,
    ],
    ['yum update -qy kubectl; rpm -q kubectl', /^kubectl-1.36.4-/],
    ['yum install -y kubectl', /already installed.*\nNothing to do\n$/],
    ['yum downgrade -qy kubectl; rpm -q kubectl', /^kubectl-1.36.3-/],
    ['yum update -qy; rpm -q kubectl', /^kubectl-1.36.4-/],
    ['yum remove -qy kubectl; rpm -q kubectl', absent],
    ['yum install -qy kubectl; rpm -e kubectl; rpm -q kubectl', absent],
  ])('%s', async (commands, output) => {
    expect(await world.run(...commands.split('; '))).toMatch(output)
  })
})
