// The Vertical Pod Autoscaler in kubernetes/autoscaler. Its pods are stand-ins, so it makes no recommendation.
import { choice, definitionOf, list, open, struct, text } from '../crds/schema.ts'
import type { Download } from '../download.ts'
import { githubRepository } from '../github.ts'
import { manifest, workload } from '../manifests.ts'

const components = ['admission-controller', 'recommender', 'updater']

function crd(): string {
  const containerPolicy = struct('', {
    containerName: text('A container, or * for all others.'),
    mode: choice('Whether the container is scaled.', 'Auto Off'),
    minAllowed: open('The least that is recommended.'),
    maxAllowed: open('The most that is recommended.'),
    controlledResources: list('Default: cpu and memory.', text()),
    controlledValues: choice('Whether limits follow the requests.', 'RequestsAndLimits RequestsOnly'),
  })
  const spec = struct('', {
    'targetRef!': struct('The workload to scale.', { apiVersion: text(), 'kind!': text(), 'name!': text() }),
    updatePolicy: struct('How recommendations are applied.', {
      updateMode: choice('', 'Off Initial Recreate InPlaceOrRecreate Auto'),
      minReplicas: { type: 'integer' },
      evictionRequirements: list('', open('')),
    }),
    resourcePolicy: struct('Bounds for the recommendations.', { containerPolicies: list('', containerPolicy) }),
    recommenders: list('', struct('', { 'name!': text() })),
  })
  return manifest([
    definitionOf(
      'autoscaling.k8s.io',
      {
        kind: 'VerticalPodAutoscaler',
        plural: 'verticalpodautoscalers',
        shortNames: ['vpa'],
        description: 'Adjusts the resource requests of a workload. Stored and validated, but not acted on here.',
        columns: { Mode: '.spec.updatePolicy.updateMode' },
        spec,
        status: open(''),
      },
      undefined,
      { 'api-approved.kubernetes.io': 'https://github.com/kubernetes/kubernetes/pull/63797' },
    ),
  ])
}

function deployment(component: string, version: string): string {
  const name = `vpa-${component}`
  const containers = [{ name: component, image: `registry.k8s.io/autoscaling/${name}:${version}` }]
  return manifest([workload('Deployment', `kube-system/${name}`, { app: name }, { containers })])
}

const script = (verb: string): string => `#!/bin/bash\nkubectl ${verb} -f "$(dirname "$0")/../deploy"\n`

export const verticalPodAutoscalerSites: readonly Download[] = githubRepository({
  name: 'kubernetes/autoscaler',
  latest: '1.5.1',
  files: (version) => ({
    'vertical-pod-autoscaler/deploy/vpa-v1-crd-gen.yaml': crd(),
    ...Object.fromEntries(
      components.map((one) => [`vertical-pod-autoscaler/deploy/${one}-deployment.yaml`, deployment(one, version)]),
    ),
    'vertical-pod-autoscaler/hack/vpa-up.sh': script('apply'),
    'vertical-pod-autoscaler/hack/vpa-down.sh': script('delete'),
  }),
})
