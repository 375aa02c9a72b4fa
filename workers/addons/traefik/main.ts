// Traefik with its Kubernetes Ingress provider. Unlike Traefik: it has no other provider, no middleware and no dashboard.

import type { KubeObject } from '../../apimachinery/object.ts'
import type { Secret, Service } from '../../apis/core/types.ts'
import type { EndpointSlice } from '../../apis/discovery/types.ts'
import { ingressClasses, ingresses } from '../../apis/networking/resources.ts'
import type { Ingress, IngressClass } from '../../apis/networking/types.ts'
import { endpointSlices, secrets, services } from '../../apis/resources.ts'
import { InformerFactory } from '../../client-go/informer-factory.ts'
import { certificatesOf } from '../../client-go/ingress/certificates.ts'
import { classOf } from '../../client-go/ingress/ingress-class.ts'
import { serviceAddresses, setAddresses } from '../../client-go/ingress/status.ts'
import { inClusterConfig } from '../../client-go/kubeconfig.ts'
import { reconcileLoop } from '../../client-go/reconcile-loop.ts'
import { RestClient } from '../../client-go/rest-client.ts'
import { endpointsOf } from '../../client-go/service-endpoints.ts'
import { component } from '../../component-base/run.ts'
import type { Host, Program } from '../../simulation/host.ts'
import type { BackendProblem } from '../../simulation/path-decision.ts'
import { reportNoEffect } from '../../simulation/unsupported.ts'
import { type Options, parseOptions } from './options.ts'
import { TraefikProxy } from './proxy.ts'
import { type Router, routersOf, skippedAnnotations } from './routers.ts'

export const traefik: Program = component(async (host) => {
  const options = parseOptions(host.args)
  for (const name of options.withoutEffect) skip(host, `Flag --${name}`)
  const proxy = new TraefikProxy(host, options)
  host.onTerminate(() => host.exit(0))
  await (options.watchesIngresses ? followIngresses(host, options, proxy) : host.signal().wait())
})

async function followIngresses(host: Host, options: Options, proxy: TraefikProxy): Promise<never> {
  const client = new RestClient(host, { ...inClusterConfig(host), userAgent: 'traefik' })
  const factory = new InformerFactory(host, client)
  const serviceOf = ({ metadata }: EndpointSlice) => [
    `${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}`,
  ]
  const cache = {
    ingresses: factory.informer<KubeObject & Ingress>(ingresses),
    classes: factory.informer<KubeObject & IngressClass>(ingressClasses),
    services: factory.informer<KubeObject & Service>(services),
    slices: factory.informer<KubeObject & EndpointSlice>(endpointSlices, { indexers: { service: serviceOf } }),
    secrets: factory.informer<KubeObject & Secret>(secrets),
  }
  log(host, 'INF', 'Starting provider *ingress.Provider')
  factory.start()
  await factory.waitForSync()
  const classOptions = {
    controller: 'traefik.io/ingress-controller',
    annotation: options.ingressClass || 'traefik',
    takesThoseWithout: options.ingressClass === '',
  }
  const reported = new Set<string>()
  let logged: readonly string[] = []
  const onError = (error: Error) => log(host, 'ERR', `Error while updating ingress status: ${error.message}`)
  return reconcileLoop(host, { informers: Object.values(cache), onError }, async () => {
    const own = cache.ingresses
      .list()
      .filter((one) => !('error' in classOf(one, classOptions, (name) => cache.classes.get(name))))
    const { certificates, problems: tlsProblems } = certificatesOf(own, (name) => cache.secrets.get(name))
    const problems = [...tlsProblems]
    for (const annotation of own.flatMap(skippedAnnotations)) {
      if (!reported.has(annotation)) skip(host, `The annotation ${annotation}`)
      reported.add(annotation)
    }
    const endpoints = new Map<Router, readonly string[]>()
    const rejected = new Map<Router, BackendProblem>()
    for (const router of routersOf(own)) {
      const {
        namespace,
        ingress,
        service: { name, port },
      } = router.backend
      const service = cache.services.get(`${namespace}/${name}`)
      const problem = serviceProblem(service, router, options)
      if (problem && service?.spec.type !== 'ExternalName')
        rejected.set(router, service ? 'no-service-port' : 'no-service')
      if (problem)
        problems.push(
          `Cannot create service error="${problem}" ingress=${ingress} namespace=${namespace} serviceName=${name}`,
        )
      else endpoints.set(router, endpointsOf(service, port, cache.slices.byIndex('service', `${namespace}/${name}`)))
    }
    proxy.configuration = {
      routers: [...endpoints.keys()],
      endpoints,
      rejected,
      certificates: new Map(Object.entries(certificates)),
    }
    for (const problem of problems) if (!logged.includes(problem)) log(host, 'ERR', problem)
    logged = problems
    // Unlike Traefik, which writes the status while it builds the routers, the routes already work at this point.
    const published = cache.services.get(options.publishedService)
    const ip = options.publishedService ? '' : options.publishedIp
    if (!published && !ip) return
    for (const ingress of own) await setAddresses(client, ingress, published ? serviceAddresses(published) : [{ ip }])
  })
}

function serviceProblem(
  service: Service | undefined,
  { backend }: Router,
  { allowsExternalNames }: Options,
): string | undefined {
  if (!service) return 'service not found'
  if (service.spec.type === 'ExternalName')
    return allowsExternalNames
      ? undefined
      : `externalName services not allowed: ${backend.namespace}/${service.metadata.name}`
  const { name, number } = backend.service.port ?? {}
  return service.spec.ports?.some((port) => (name ? port.name === name : port.port === number))
    ? undefined
    : 'service port not found'
}

function skip(host: Host, feature: string): void {
  reportNoEffect(host, feature, (text) => log(host, 'WRN', text))
}

function log({ clock, stdio }: Host, level: 'INF' | 'WRN' | 'ERR', text: string): void {
  stdio.stdout(`${clock.timestamp()} ${level} ${text}\n`)
}
