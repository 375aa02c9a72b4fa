// TLS Secrets that an Ingress or a Gateway names and the cluster lacks.

import { listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'
import type { ObjectKey } from '#workers/contract/problems.ts'
import { effectText } from '../causes/effect-text.ts'
import { type Finding, keyFor, keyText } from '../finding.ts'
import { missingObject } from '../missing-object.ts'
import { certificateStandIn } from '../stand-ins.ts'
import type { Survey } from '../survey.ts'
import { isSecretExpected } from './references.ts'

type Reference = { readonly secret: ObjectKey; readonly field: string; readonly hosts: readonly string[] }

/** `entries` are Ingresses and Gateways. Several may share a Secret, whose stand-in then covers all their hosts. */
export function* certificateProblems(survey: Survey, entries: readonly KubeObject[]): Iterable<Finding> {
  const uses = entries.flatMap((entry) => missingCertificates(survey, entry).map((one) => ({ ...one, entry })))
  for (const { entry, secret, field } of uses) {
    if (survey.rejected.has(keyText(secret)) || isSecretExpected(survey, entry, secret)) continue
    const object = keyFor(entry)
    const hosts = uses.flatMap((one) => (keyText(one.secret) === keyText(secret) ? one.hosts : []))
    const text = effectText.noCertificate(object)
    yield {
      ...missingObject(survey, secret, { isSuitable: (one) => stringAt(one, 'data', 'tls.crt') !== '' }),
      object,
      field,
      needs: { keys: ['tls.crt', 'tls.key'] },
      evidence: `secrets "${secret.name}" not found`,
      effects: [{ object, text }],
      standIn: certificateStandIn(secret, [...new Set(hosts)].filter(Boolean)),
    }
  }
}

export function missingCertificates(survey: Survey, entry: KubeObject): Reference[] {
  // An Ingress without `secretName` asks for its controller's default certificate.
  return referencesOf(entry).filter(({ secret }) => secret.name && !survey.get('Secret', secret.namespace, secret.name))
}

function referencesOf(entry: KubeObject): Reference[] {
  const { kind, namespace } = keyFor(entry)
  if (kind === 'Ingress')
    return listAt(entry, 'spec', 'tls').map((tls, index) => ({
      secret: { kind: 'Secret', namespace, name: stringAt(tls, 'secretName') },
      field: `spec.tls[${index}].secretName`,
      hosts: listAt(tls, 'hosts').map(String),
    }))
  return listAt(entry, 'spec', 'listeners').flatMap((listener, index) =>
    listAt(listener, 'tls', 'certificateRefs')
      .map((ref, at) => ({
        secret: {
          kind: stringAt(ref, 'kind') || 'Secret',
          namespace: stringAt(ref, 'namespace') || namespace,
          name: stringAt(ref, 'name'),
        },
        field: `spec.listeners[${index}].tls.certificateRefs[${at}]`,
        hosts: [stringAt(listener, 'hostname')],
      }))
      .filter(({ secret }) => secret.kind === 'Secret'),
  )
}
