// Reads a YAML or JSON file that a flag or another file names.
import { isObject, type JsonObject } from '#workers/apimachinery/json-value.ts'
import { readYamlDocuments } from '#workers/apimachinery/yaml-reader.ts'
import { readFile } from '#workers/component-base/files.ts'
import { failConfig } from '#workers/component-base/run.ts'
import type { Host } from '#workers/simulation/host.ts'

export function readConfigFile(host: Host, path: string): JsonObject {
  const { documents, errors } = readYamlDocuments(readFile(host, path))
  if (errors[0]) failConfig(`yaml: ${errors[0].message}`)
  const value = documents[0]?.value
  return isObject(value) ? value : failConfig(`${path} is empty or not an object`)
}

/** `apiVersions` is a regular expression. `fields` are those that the kind has besides its type. */
export function checkType(config: JsonObject, kind: string, apiVersions: RegExp, fields: readonly string[]): void {
  const { kind: givenKind = '', apiVersion = '', ...rest } = config
  if (givenKind !== kind || !apiVersions.test(String(apiVersion)))
    failConfig(`no kind "${givenKind}" is registered for version "${apiVersion}"`)
  checkFields(rest, fields)
}

export function checkFields(object: unknown, fields: readonly string[], path = ''): void {
  const unknown = Object.keys(isObject(object) ? object : {}).find((key) => !fields.includes(key))
  if (unknown !== undefined) failConfig(`strict decoding error: unknown field "${path}${unknown}"`)
}
