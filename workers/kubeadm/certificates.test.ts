import { expect, it } from 'vitest'
import { memberCertificates } from '../cluster/etcd-certificates.ts'
import type { Host, Program } from '../simulation/host.ts'
import { Simulation } from '../simulation/simulation.ts'
import { settle } from '../simulation/testing/settle.ts'
import { checkExpiration, layOutCertificates, renew } from './certificates.ts'

const machine = {
  name: 'control-plane',
  address: '192.168.1.10',
  cpuMillis: 4000,
  memoryBytes: 8e9,
  diskBytes: 2 ** 30,
}

/** Runs each in turn, an hour apart, and gives what they said. */
async function said(...pieces: readonly ((host: Host) => unknown)[]): Promise<readonly string[]> {
  const simulation = new Simulation({ seed: 1, settle })
  const vm = simulation.addMachine(machine, new Map())
  vm.powerOn()
  vm.disk.install('/etc/kubernetes/manifests/kube-apiserver.yaml', 'kind: Pod\n')
  vm.disk.install('/etc/kubernetes/scheduler.conf', `    client-certificate-data: ${btoa('system:kube-scheduler')}\n`)
  for (const [path, text] of Object.entries(memberCertificates({ ...machine, role: 'control-plane' })))
    vm.disk.install(path, text)
  const texts: string[] = []
  for (const piece of pieces) {
    let text = ''
    const program: Program = async (host) => piece(host)
    vm.start('kubeadm', program, {
      stdout: (more) => {
        text += more
      },
    })
    await simulation.run(simulation.agenda.nowMs + 3_600_000)
    texts.push(text)
  }
  return texts
}

const rowOf = (table = '', name: string) => table.split('\n').find((line) => line.startsWith(name))

it('tells until when the certificates of a machine are good, and which are not there', async () => {
  const [, table] = await said(layOutCertificates, checkExpiration)
  expect(table).toMatch(/^CERTIFICATE +EXPIRES +RESIDUAL TIME +CERTIFICATE AUTHORITY +EXTERNALLY MANAGED\n/)
  expect(rowOf(table, 'apiserver ')).toMatch(/Jan 01, 2027 00:00 UTC +364d +ca +no/)
  expect(rowOf(table, 'etcd-server ')).toMatch(/Jan 01, 2027 00:00 UTC +364d +etcd-ca +no/)
  expect(rowOf(table, 'scheduler.conf')).toMatch(/Jan 01, 2027 00:00 UTC +364d +ca +no/)
  expect(rowOf(table, '!MISSING! admin.conf')).toBeDefined()
})

it('a renewed certificate is good for a year from then on, and the others are as they were', async () => {
  const [, renewed, , table] = await said(
    layOutCertificates,
    (host) => renew(host, 'etcd-server'),
    (host) => renew(host, 'scheduler.conf'),
    checkExpiration,
  )
  expect(renewed).toBe('certificate for serving etcd renewed\n')
  expect(rowOf(table, 'etcd-server ')).toContain('Jan 01, 2027 01:00 UTC')
  expect(rowOf(table, 'scheduler.conf')).toContain('Jan 01, 2027 02:00 UTC')
  expect(rowOf(table, 'etcd-peer ')).toContain('Jan 01, 2027 00:00 UTC')
})
