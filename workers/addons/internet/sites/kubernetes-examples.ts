// The examples that the tasks of the Kubernetes documentation apply by URL.
import type { Download } from '../download.ts'
import { manifest } from '../manifests.ts'
import { podExamples } from './pod-examples.ts'
import { workloadExamples } from './workload-examples.ts'

export const kubernetesExampleSites: readonly Download[] = [
  '(k8s.io|kubernetes.io)/examples/{path*}',
  'raw.githubusercontent.com/kubernetes/website/(refs/heads/|){ref}/content/{language}/examples/{path*}',
].map((url) => ({
  url,
  body: ({ path = '' }) => {
    const examples = new Map(Object.entries({ ...podExamples, ...workloadExamples }))
    // A directory lists what it has.
    const names = [...examples.keys()].map((name) => `${name}.yaml\n`).filter((name) => name.startsWith(path))
    if (/(^|\/)$/.test(path)) return names.sort().join('') || undefined
    const found = path.endsWith('.yaml') && examples.get(path.slice(0, -5))
    return found ? manifest(found) : undefined
  },
}))
