// The values that the API server stores in etcd. A value is normally an object, but text written with etcdctl is
// accepted if it is an object's JSON. Unlike upstream, whose cache would fail and restart, lists and watches skip a
// value that is not an object.
import { parseJson } from '#workers/apimachinery/json-value.ts'
import type { KubeObject } from '#workers/apimachinery/object.ts'

/** Encrypts values on their way to etcd. Like storage/value.Transformer. */
export type Transformer = {
  toStorage(object: KubeObject): unknown
  /** The plain value. An Error if no provider can read it. */
  fromStorage(value: unknown): unknown
  /** Whether a value that starts like this would now be written with another provider or key. */
  isStale(prefix: string): boolean
}

/** `k8s:enc:aescbc:v1:key1:`; empty for a value that is not encrypted. */
export function encryptionPrefix(value: unknown): string {
  return (typeof value === 'string' && /^k8s:enc:(?:[^:]*:){3}/.exec(value)?.[0]) || ''
}

export const identity: Transformer = {
  toStorage: (object) => object,
  fromStorage: (value) =>
    encryptionPrefix(value) ? new Error('identity transformer tried to read encrypted data') : value,
  isStale: (prefix) => prefix !== '',
}

/** Returns undefined if the value is not an API object. */
export function storedObject(value: unknown): KubeObject | undefined {
  const object = typeof value === 'string' ? parseJson(value) : value
  const { metadata } = (object ?? {}) as { readonly metadata?: { readonly name?: unknown } | null }
  return typeof metadata?.name === 'string' ? (object as KubeObject) : undefined
}
