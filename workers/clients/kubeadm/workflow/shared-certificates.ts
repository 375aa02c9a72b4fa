// The Secret that carries the CAs to further control plane nodes. Like cmd/kubeadm/app/phases/copycerts.
import { base64Bytes, binaryString, bytesToBase64 } from '#workers/apimachinery/base64.ts'
import { utf8Bytes } from '#workers/apimachinery/utf8.ts'
import type { Secret } from '#workers/apis/core/types.ts'
import { secrets } from '#workers/apis/resources.ts'
import { isApiError, type RestClient } from '#workers/client-go/rest-client.ts'
import { drawn } from '#workers/lib/x509/keys.ts'
import { fail } from '../kubeadm-error.ts'
import type { NodeRun } from '../node-run.ts'
import { boundRole, joiningNodes } from '../phases/roles.ts'
import { drawToken, tokenSecret } from '../tokens.ts'

const [namespace, name] = ['kube-system', 'kubeadm-certs']

/** Paths by their key in the Secret. */
export function sharedFiles({ settings: { cluster } }: NodeRun): readonly (readonly [key: string, path: string])[] {
  const { external } = cluster.etcd
  const files = [
    'ca.crt',
    'ca.key',
    'sa.key',
    'sa.pub',
    'front-proxy-ca.crt',
    'front-proxy-ca.key',
    ...(external ? [] : ['etcd/ca.crt', 'etcd/ca.key']),
  ]
  const others = {
    'external-etcd-ca.crt': external?.caFile,
    'external-etcd.crt': external?.certFile,
    'external-etcd.key': external?.keyFile,
  }
  return [
    ...files.map((file) => [file.replace('/', '-'), `${cluster.certificatesDir}/${file}`] as const),
    ...Object.entries(others).flatMap(([key, path]) => (path ? [[key, path] as const] : [])),
  ]
}

/** Unlike kubeadm, which uses AES-GCM: the bytes are only masked with a stream derived from the key. */
function masked(bytes: ArrayLike<number>, key: string, file: string): Uint8Array {
  return drawn(`${key.toLowerCase()} ${file}`, bytes.length).map((mask, at) => mask ^ (bytes[at] ?? 0))
}

export async function uploadCertificates(run: NodeRun, key: string): Promise<void> {
  run.print(`[upload-certs] Storing the certificates in Secret "${name}" in the "${namespace}" Namespace`)
  const data = sharedFiles(run).map(([file, path]) => {
    const text = run.files.get(path) ?? fail(`error uploading certs: open ${path}: no such file or directory`)
    return [file, bytesToBase64(masked(utf8Bytes(text), key, file))]
  })
  // The Secret belongs to a token, so that it is deleted when that expires.
  const description = 'Proxy for managing TTL for the kubeadm-certs secret'
  const owner = tokenSecret(run.host, {
    token: drawToken(run.host, name),
    ttl: '2h',
    description,
    usages: [],
    groups: [],
  })
  await run.apply([owner])
  const stored = run.isDryRun
    ? owner.object
    : await (await run.client()).get(secrets, namespace, owner.object.metadata.name)
  const { name: ownerName, uid = '' } = stored.metadata
  const ownerReferences = [
    { apiVersion: 'v1', kind: 'Secret', name: ownerName, uid, controller: true, blockOwnerDeletion: true },
  ]
  const rule = { verbs: ['get'], apiGroups: [''], resources: ['secrets'], resourceNames: [name] }
  await run.apply([
    {
      resource: secrets,
      object: {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata: { name, namespace, ownerReferences },
        data: Object.fromEntries(data),
      },
    },
    ...boundRole(namespace, `kubeadm:${name}`, rule, [joiningNodes]),
  ])
}

export async function downloadCertificates(run: NodeRun, client: RestClient, key: string): Promise<void> {
  run.print(`[download-certs] Downloading the certificates in Secret "${name}" in the "${namespace}" Namespace`)
  const { data = {} } = await client.get<Secret>(secrets, namespace, name).catch((error: Error) => {
    if (!isApiError(error, 'NotFound', 'Forbidden')) throw error
    return fail(
      `error downloading certs: Secret "${name}" was not found in the "${namespace}" Namespace. This Secret might have expired. Please, run \`kubeadm init phase upload-certs --upload-certs\` on a control plane to generate a new one`,
    )
  })
  const files = sharedFiles(run).map(
    ([file, path]) => [path, binaryString(masked(base64Bytes(data[file] ?? '') ?? [], key, file))] as const,
  )
  if (files.some(([, text]) => !text.includes('-----BEGIN')))
    fail('error downloading certs: error decoding secret data with provided key: cipher: message authentication failed')
  run.print(`[download-certs] Saving the certificates to the folder: "${run.config.certificatesDir}"`)
  for (const [path, text] of files) run.files.set(path, text)
}
