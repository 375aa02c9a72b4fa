// Validates an EncryptionConfiguration and builds its transformers. Like apiserver/pkg/server/options/encryptionconfig.

import { base64Bytes } from '#workers/apimachinery/base64.ts'
import { isObject, type JsonObject, listAt, stringAt } from '#workers/apimachinery/json-value.ts'
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { failConfig } from '#workers/component-base/run.ts'
import { checkFields, checkType } from '../options/config-file.ts'
import { encryptionPrefix, identity, type Transformer } from '../storage/stored-value.ts'
import { decrypt, encrypt } from './cipher.ts'

/** The identity provider is the key with an empty prefix. */
type Key = { readonly provider: string; readonly prefix: string; readonly secret: string }
export type TransformerFor = (resource: { readonly group: string; readonly plural: string }) => Transformer

const ciphers: Readonly<Record<string, { readonly keyBytes: readonly number[]; readonly wrongKey: string }>> = {
  aescbc: { keyBytes: [16, 24, 32], wrongKey: 'invalid padding on input' },
  aesgcm: { keyBytes: [16, 24, 32], wrongKey: 'cipher: message authentication failed' },
  secretbox: { keyBytes: [32], wrongKey: 'output array was not large enough for encryption' },
}

export function parseEncryptionConfig(config: JsonObject): TransformerFor {
  checkType(config, 'EncryptionConfiguration', /^apiserver\.config\.k8s\.io\/v1$/, ['resources'])
  const rules = required(config, '', 'resources').map((rule, i) => {
    const path = `resources[${i}].`
    checkFields(rule, ['resources', 'providers'], path)
    const keys = required(rule, path, 'providers').flatMap((provider, j) => keysOf(provider, `${path}providers[${j}]`))
    return { names: required(rule, path, 'resources').map(String), transformer: transformerOf(keys) }
  })
  return ({ group, plural }) => {
    const patterns = [group === '' ? plural : `${plural}.${group}`, `*.${group}`, '*.*']
    return rules.find(({ names }) => patterns.some((pattern) => names.includes(pattern)))?.transformer ?? identity
  }
}

function required(parent: unknown, path: string, field: string): readonly unknown[] {
  const list = listAt(parent, field)
  return list.length > 0
    ? list
    : failConfig(`${path}${field}: Required value: at least one ${path}${field} is required`)
}

function keysOf(given: unknown, path: string): Key[] {
  checkFields(given, ['identity', 'kms', ...Object.keys(ciphers)], `${path}.`)
  const [first, ...others] = Object.entries(isObject(given) ? given : {}).filter(([, value]) => isObject(value))
  if (!first)
    failConfig(
      `${path}: Invalid value: provider does not contain any of the expected providers: KMS, AESGCM, AESCBC, Secretbox, Identity`,
    )
  if (others.length > 0)
    failConfig(
      `${path}: Invalid value: more than one provider specified in a single element, should split into different list elements`,
    )
  const [provider, settings] = first
  if (provider === 'kms') failConfig(notSupported('the kms provider'))
  const cipher = ciphers[provider]
  if (!cipher) return [{ provider, prefix: '', secret: '' }]
  return required(settings, `${path}.${provider}.`, 'keys').map((key, i) => {
    const at = `${path}.${provider}.keys[${i}]`
    const [name, secret] = [stringAt(key, 'name'), stringAt(key, 'secret')]
    if (name === '') failConfig(`${at}.name: Required value: name is a mandatory field for a key`)
    if (secret === '') failConfig(`${at}.secret: Required value: secret is a mandatory field for a key`)
    const invalid = (why: string) => failConfig(`${at}.secret: Invalid value: "REDACTED": ${why}`)
    const { length } = base64Bytes(secret) ?? invalid('secrets must be base64 encoded')
    if (!cipher.keyBytes.includes(length))
      invalid(`secret is not of the expected length, got ${length}, expected one of [${cipher.keyBytes.join(' ')}]`)
    return { provider, prefix: `k8s:enc:${provider}:v1:${name}:`, secret }
  })
}

/** The first key writes, and every key reads. */
function transformerOf(keys: readonly Key[]): Transformer {
  const { prefix = '', secret = '' } = keys[0] ?? {}
  return {
    toStorage: (object) => (prefix === '' ? object : prefix + encrypt(secret, JSON.stringify(object))),
    isStale: (stored) => stored !== encryptionPrefix(prefix),
    fromStorage(value) {
      const text = encryptionPrefix(value) && String(value)
      const matching = keys.filter((key) => (key.prefix === '' ? text === '' : text.startsWith(key.prefix)))
      for (const key of matching) {
        const plain = key.prefix === '' ? value : decrypt(key.secret, text.slice(key.prefix.length))
        if (plain !== undefined) return plain
      }
      if (matching[0]) return new Error(ciphers[matching[0].provider]?.wrongKey)
      const known = keys.find(({ provider }) => text.startsWith(`k8s:enc:${provider}:`))
      return new Error(
        known
          ? `no matching key was found for the provided ${known.provider === 'secretbox' ? 'Secretbox' : 'AES'} transformer`
          : 'no matching prefix found',
      )
    },
  }
}
