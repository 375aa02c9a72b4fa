// What the Gateway controller's manifests and its program agree on.

/** Its permissions: API group, resources and, unless they are get, list and watch, verbs. */
export const gatewayControllerRules: readonly (readonly [group: string, resources: string, verbs?: string])[] = [
  ['', 'namespaces secrets'],
  ['', 'services', 'get list watch create patch delete'],
  ['apps', 'deployments', 'get list watch create patch delete'],
  ['discovery.k8s.io', 'endpointslices'],
  ['gateway.networking.k8s.io', 'gatewayclasses gateways httproutes referencegrants'],
  ['gateway.networking.k8s.io', 'gatewayclasses/status gateways/status httproutes/status', 'update'],
]
