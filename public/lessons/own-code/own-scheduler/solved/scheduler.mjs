import * as k8s from '@kubernetes/client-node'

const config = new k8s.KubeConfig()
config.loadFromDefault()
const api = config.makeApiClient(k8s.CoreV1Api)
const fits = (node) => !node.spec.taints?.length
let turn = 0

async function schedule({ metadata: { name, namespace }, spec }) {
  if (spec.nodeName || spec.schedulerName !== 'default-scheduler') return
  const nodes = (await api.listNode()).items.filter(fits)
  const target = { kind: 'Node', name: nodes[turn++ % nodes.length].metadata.name }
  await api.createNamespacedPodBinding({ name, namespace, body: { metadata: { name }, target } })
  console.log(`${name} -> ${target.name}`)
}

const pods = k8s.makeInformer(config, '/api/v1/pods', () => api.listPodForAllNamespaces())
pods.on('add', (pod) => schedule(pod).catch(console.error))
pods.on('error', (error) => { throw error }) // The kubelet restarts it.
await pods.start()
