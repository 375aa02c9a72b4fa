// The notes about credentials and certificates that nothing asks of a stand-in.
import { decodeBase64 } from '#workers/apimachinery/base64.ts'
import { listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import type { WebhookClientConfig } from '#workers/apis/admissionregistration/types.ts'
import { isPodReady } from '#workers/apis/core/pod/conditions.ts'
import type { Pod, Secret, Service } from '#workers/apis/core/types.ts'
import { hasLoginFor, webhookCertificateError } from '#workers/cluster/explain/credentials.ts'
import { isModeledAddOn } from '#workers/cluster/modeled-add-ons.ts'
import { describedCluster, entryFor } from '../../check/described-cluster.ts'
import { type App, containersOf } from '../apps.ts'
import { because } from '../causes/table.ts'
import { describeCommand, type Finding, keyFor } from '../finding.ts'
import { isStandInObject, type Survey } from '../survey.ts'

const cloudRegistry = /^(\d+\.dkr\.ecr\.[\w-]+\.amazonaws\.com|\w+\.azurecr\.io)\//

/** Whether an image is private is unknown, so this needs a sign in the manifest: a pull Secret that cannot work, ECR or ACR. */
export function* privateImageNotes(survey: Survey): Iterable<Finding> {
  for (const app of survey.apps) {
    const pod = app.pods.find(({ status }) => status?.phase !== 'Pending')
    if (!pod) continue
    const names = pod.spec.imagePullSecrets?.flatMap(({ name }) => name || []) ?? []
    for (const { container, field } of containersOf(pod.spec)) {
      const { image = '', imagePullPolicy } = container
      const secret = names.length > 0 ? uselessSecret(survey, app, pod, names) : ''
      const isPrivate = names.length > 0 ? secret !== '' : cloudRegistry.test(image) && isLocalNode(survey, pod)
      if (!isPrivate || imagePullPolicy === 'Never' || !survey.isStandIn(pod, container)) continue
      if (names.some((name) => logsIn(survey.get<Secret>('Secret', app.namespace, name), image))) continue
      yield {
        ...because('unchecked-pull-credentials', { image, secret }),
        object: keyFor(app.object),
        field: `${app.specField}.${secret ? 'imagePullSecrets' : `${field}.image`}`,
        evidence: '',
        command: describeCommand(pod),
      }
    }
  }
}

/** One that the workload itself lists, and that is missing or fits no image of the namespace. '' if there is none. */
function uselessSecret(survey: Survey, { namespace }: App, { spec }: Pod, names: readonly string[]): string {
  const account = survey.get('ServiceAccount', namespace, spec.serviceAccountName ?? 'default')
  const inherited = listAt(account, 'imagePullSecrets').map((one) => stringAt(one, 'name'))
  const isUseless = (name: string): boolean => {
    const secret = survey.get<Secret>('Secret', namespace, name)
    const described = !secret && describedCluster(survey.context)
    if (described && entryFor(described.value, { field: 'secrets', name, namespace })) return false
    const isUsed = (app: App): boolean =>
      app.namespace === namespace && containersOf(app.spec).some(({ container }) => logsIn(secret, container.image))
    return !inherited.includes(name) && !survey.apps.some(isUsed)
  }
  return names.every(isUseless) ? (names[0] ?? '') : ''
}

function logsIn(secret: Secret | undefined, image = ''): boolean {
  return secret !== undefined && (isStandInObject(secret) || hasLoginFor(secret, image))
}

/** Any other node may stand for one of EKS or AKS, which has credentials of its own. */
function isLocalNode(survey: Survey, { spec }: Pod): boolean {
  return survey.context.viewState.machines.get(spec.nodeName ?? '')?.tool !== undefined
}

/** An add-on writes its own `caBundle` some time after it is installed, and some correct a change. */
const installMs = 120_000
const injectionMs = 10_000
const webhookKinds = ['MutatingWebhookConfiguration', 'ValidatingWebhookConfiguration']

export function* webhookTrustProblems(survey: Survey): Iterable<Finding> {
  for (const object of webhookKinds.flatMap((kind) => survey.context.list(kind)))
    for (const [index, webhook] of listAt(object, 'webhooks').entries()) {
      const { name, clientConfig } = webhook as { readonly name: string; readonly clientConfig: WebhookClientConfig }
      const isSettled =
        survey.context.atMs - survey.writtenAtMs(object) > injectionMs && survey.ageMs(object) > installMs
      const error =
        (!getsBundleLater(survey, object) && trustError(survey, clientConfig)) ||
        (isSettled && addOnTrustError(survey, clientConfig))
      if (error)
        yield {
          ...because('unchecked-ca-bundle', { webhook: name }),
          object: keyFor(object),
          field: `webhooks[${index}].clientConfig`,
          evidence: error,
          command: describeCommand(object),
        }
    }
}

/** What the API server would say if the stand-in behind the Service showed the certificate that its pod mounts. */
function trustError(survey: Survey, { service, caBundle = '' }: WebhookClientConfig): string | undefined {
  const found = service && survey.get<Service>('Service', service.namespace, service.name)
  const pod = found && survey.selectedBy(found)[0]?.pods[0]
  if (!service || !pod?.spec.containers.every((container) => survey.isStandIn(pod, container))) return undefined
  const authorities = decodeBase64(caBundle) ?? ''
  if (!authorities.includes('BEGIN CERTIFICATE'))
    return 'tls: failed to verify certificate: x509: certificate signed by unknown authority'
  const serverName = `${service.name}.${service.namespace}.svc`
  // Any mounted Secret may hold the serving certificate, also under another key.
  const errors = (pod.spec.volumes ?? []).flatMap(({ secret }) => {
    if (!secret) return []
    const mounted = survey.get<Secret>('Secret', service.namespace, secret.secretName ?? '')
    const pem = (!isStandInObject(mounted) && decodeBase64(mounted?.data?.['tls.crt'] ?? '')) || ''
    return [webhookCertificateError(pem, serverName, authorities)]
  })
  return errors.every(Boolean) ? errors[0] : undefined
}

/** The model of an add-on shows no certificate either, but the Secret that it mounts has one. */
function addOnTrustError(survey: Survey, { service, caBundle = '' }: WebhookClientConfig): string | undefined {
  const found = service && survey.get<Service>('Service', service.namespace, service.name)
  const pod = found && survey.selectedBy(found)[0]?.pods.find(isPodReady)
  if (!service || !pod?.spec.containers.some(isModeledAddOn)) return undefined
  const [pem] = (pod.spec.volumes ?? []).flatMap(({ secret }) => {
    const { data = {} } = survey.get<Secret>('Secret', service.namespace, secret?.secretName ?? '') ?? {}
    return decodeBase64(data['tls.crt'] ?? data['cert'] ?? '') || []
  })
  return pem && webhookCertificateError(pem, `${service.name}.${service.namespace}.svc`, decodeBase64(caBundle) ?? '')
}

/** A CA injector writes it, or an operator that may update webhook configurations. Their stand-ins do not. */
function getsBundleLater({ context }: Survey, { kind = '', metadata }: KubeObject): boolean {
  const has = (rule: unknown, field: string, ...values: string[]): boolean =>
    listAt(rule, field).some((value) => value === '*' || values.includes(value as string))
  const mayWrite = (role: KubeObject): boolean =>
    listAt(role, 'rules').some(
      (rule) => has(rule, 'resources', `${kind.toLowerCase()}s`) && has(rule, 'verbs', 'update', 'patch'),
    )
  const writers = context.list('ClusterRole').filter(mayWrite)
  const bindsWriter = (binding: KubeObject): boolean =>
    !binding.metadata.name.startsWith('system:') &&
    writers.some((role) => role.metadata.name === stringAt(binding, 'roleRef', 'name')) &&
    listAt(binding, 'subjects').some((subject) => stringAt(subject, 'kind') === 'ServiceAccount')
  return (
    Object.keys({ ...metadata.annotations, ...metadata.labels }).some((key) => key.includes('inject')) ||
    context.list('ClusterRoleBinding').some(bindsWriter)
  )
}
