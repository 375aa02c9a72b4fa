// The CSI example of the page, when nodes fail.
import { readFileSync } from 'node:fs'
import { expect, it, onTestFinished } from 'vitest'
import { createCluster } from '../../cli/node-sdk.ts'
import { csiDriverManifest } from '../addons/internet/sites/csi-example-driver.ts'

it('detaches the volume of a failed node after six minutes, or at once if it is out of service', async () => {
  const cluster = await createCluster({ nodes: 2 })
  onTestFinished(() => cluster.close())
  const sh = async (script: string) => (await cluster.exec(script)).stdout
  const attachedTo = () => sh("kubectl get volumeattachments -o jsonpath='{..spec.nodeName}'")
  await sh('kubectl cordon worker-2')
  await cluster.apply(readFileSync('public/manifests/csi-driver.yaml', 'utf8'))
  await sh("sleep 50; kubectl exec deploy/notes -- sh -c 'echo kept > /data/x'; sleep 2; kubectl uncordon worker-2")

  await cluster.chaos({ type: 'power', machine: 'worker-1', on: false })
  await sh('sleep 60; kubectl delete pod -l app=notes --force; sleep 350')
  expect(await attachedTo()).toBe('worker-1')
  expect(await sh('sleep 40; kubectl exec deploy/notes -- cat /data/x')).toBe('kept\n')
  expect(await attachedTo()).toBe('worker-2')

  await cluster.chaos({ type: 'power', machine: 'worker-1', on: true })
  await cluster.advance('40s')
  expect(await sh('kubectl get node worker-1 -o yaml')).not.toContain('volumesInUse:\n')

  await cluster.chaos({ type: 'power', machine: 'worker-2', on: false })
  await sh('sleep 60; kubectl taint node worker-2 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute; sleep 50')
  expect(await attachedTo()).toBe('worker-1')
})

it('serves lessons the same driver that the example shows', () => {
  expect(readFileSync('public/manifests/csi-driver.yaml', 'utf8')).toContain(csiDriverManifest)
})
