import * as k8s from '@kubernetes/client-node'

const config = new k8s.KubeConfig()
config.loadFromDefault()
const apps = config.makeApiClient(k8s.AppsV1Api)
const custom = config.makeApiClient(k8s.CustomObjectsApi)
const namespace = 'default'
const type = { group: 'example.com', version: 'v1', plural: 'websites' }
const listWebsites = () => custom.listNamespacedCustomObject({ ...type, namespace })
const listDeployments = () => apps.listNamespacedDeployment({ namespace })

await watch('example.com/v1', 'websites', listWebsites)
await watch('apps/v1', 'deployments', listDeployments)

// Compares a Website with its Deployment, and corrects the difference.
async function reconcile(name) {
  const hasName = ({ metadata }) => metadata.name === name
  const site = (await listWebsites()).items.find(hasName)
  if (!site || site.metadata.deletionTimestamp) return
  const found = (await listDeployments()).items.find(hasName)
  if (!found) {
    await apps.createNamespacedDeployment({ namespace, body: deploymentFor(site) })
  } else if (found.spec.replicas !== site.spec.replicas) {
    found.spec.replicas = site.spec.replicas
    await apps.replaceNamespacedDeployment({ namespace, name, body: found })
  }
}

function deploymentFor({ apiVersion, kind, metadata: { name, uid }, spec }) {
  const labels = { app: name }
  const containers = [{ name: 'web', image: 'nginx:1.27' }]
  const owner = { apiVersion, kind, name, uid, controller: true }
  return {
    metadata: { name, ownerReferences: [owner] },
    spec: {
      replicas: spec.replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers } },
    },
  }
}

// Reconciles each object now, and whenever one is added, updated or deleted.
function watch(apiVersion, plural, list) {
  const path = `/apis/${apiVersion}/namespaces/${namespace}/${plural}`
  const informer = k8s.makeInformer(config, path, list)
  informer.on('change', ({ metadata }) => reconcileOrRetry(metadata.name))
  informer.on('error', (error) => { throw error }) // The kubelet restarts it.
  return informer.start()
}

function reconcileOrRetry(name) {
  reconcile(name).catch((error) => {
    console.error(error)
    setTimeout(reconcileOrRetry, 2000, name)
  })
}
