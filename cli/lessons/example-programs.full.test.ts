// The lessons run these programs in the simulation, with version 2 of the client. Here real Node.js runs them, with version 1.
import { spawn } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { CoreV1Api, KubeConfig, type KubernetesObject, KubernetesObjectApi, loadYaml } from '@kubernetes/client-node'
import { expect, it, onTestFinished } from 'vitest'
import { startServer, temporaryDirectory } from '../testing/invoke.ts'

const example = (name: string): string => readFileSync(`examples/programs/${name}`, 'utf8')
const patience = { timeout: 60_000, interval: 200 }

it.each([
  ['server.js', 'own-server/solved'],
  ['controller.mjs', 'own-controller/solved'],
  ['website-crd.yaml', 'own-controller'],
  ['scheduler.mjs', 'own-scheduler/solved'],
  ['webhook.js', 'own-webhook/solved'],
])('%s is the file in %s', (name, directory) => {
  expect(example(name)).toBe(readFileSync(`public/lessons/own-code/${directory}/${name}`, 'utf8'))
})

it('the controller and the scheduler run a Website against wheelhouse serve', { timeout: 180_000 }, async () => {
  const kubeconfig = join(temporaryDirectory(), 'kubeconfig')
  const server = await startServer('serve --port 0 --nodes 2 --kubeconfig', [kubeconfig])
  onTestFinished(async () => void (await server.stop()))
  const config = new KubeConfig()
  config.loadFromFile(kubeconfig)
  const objects = KubernetesObjectApi.makeApiClient(config)
  const pods = async () => (await config.makeApiClient(CoreV1Api).listNamespacedPod({ namespace: 'default' })).items
  const nodes = async () => (await pods()).map(({ spec }) => spec?.nodeName ?? 'none').sort()
  const start = (name: string): void => {
    const env = { ...process.env, KUBECONFIG: kubeconfig }
    const child = spawn(process.execPath, [`examples/programs/${name}`], {
      env,
      stdio: ['ignore', 'ignore', 'inherit'],
    })
    onTestFinished(() => void child.kill())
  }

  // Without its role, kube-scheduler can bind nothing.
  await objects.delete({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRoleBinding',
    metadata: { name: 'system:kube-scheduler' },
  })
  await objects.create(loadYaml<KubernetesObject>(example('website-crd.yaml')))
  const metadata = { namespace: 'default', name: 'blog' }
  const website = { apiVersion: 'example.com/v1', kind: 'Website', metadata, spec: { replicas: 2 } }
  await expect.poll(() => objects.create(website), patience).toMatchObject(website)

  start('controller.mjs')
  await expect.poll(nodes, patience).toEqual(['none', 'none'])
  start('scheduler.mjs')
  await expect.poll(nodes, patience).toEqual(['worker-1', 'worker-2'])

  const deployment = { apiVersion: 'apps/v1', kind: 'Deployment', metadata }
  const uid = async () => (await objects.read(deployment)).metadata?.uid
  const deleted = await uid()
  await objects.delete(deployment)
  await expect.poll(async () => (await uid()) !== deleted, patience).toBe(true)
})
