import { expect, it } from 'vitest'
import { createCluster } from '#cli/node-sdk.ts'

it('writes the certificate to its Secret before the caBundle', async ({ onTestFinished }) => {
  const cluster = await createCluster({ nodes: 1 })
  onTestFinished(() => cluster.close())
  // The catalog's compact manifest has no webhook.
  await cluster.apply(`apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: metallb-webhook-configuration}
webhooks:
  - name: pools.metallb.io
    sideEffects: None
    admissionReviewVersions: [v1]
    clientConfig: {service: {name: metallb-webhook-service, namespace: metallb-system}}`)
  await cluster.exec(`kubectl create namespace metallb-system
kubectl -n metallb-system create secret generic metallb-webhook-cert
kubectl create clusterrolebinding webhook --clusterrole=cluster-admin --group=system:serviceaccounts:metallb-system
kubectl apply -f https://raw.githubusercontent.com/metallb/metallb/v0.15.2/config/manifests/metallb-native.yaml; sleep 30`)
  const read = async (object: string, path: string): Promise<string[]> =>
    (
      await cluster.exec(`kubectl -n metallb-system get ${object} -o jsonpath='{.metadata.resourceVersion} {${path}}'`)
    ).stdout.split(' ')
  const [secretVersion, ca] = await read('secret/metallb-webhook-cert', '.data.ca\\.crt')
  const [webhookVersion, caBundle] = await read(
    'validatingwebhookconfiguration/metallb-webhook-configuration',
    '.webhooks[0].clientConfig.caBundle',
  )
  expect(atob(ca ?? '')).toContain('BEGIN CERTIFICATE')
  expect(caBundle).toBe(ca)
  expect(Number(secretVersion)).toBeLessThan(Number(webhookVersion))
}, 120_000)
