// Errors for invalid patches: operations with unknown fields, and results that are not an object of the kind. Loaded
// lazily. Like apiserver/pkg/endpoints/handlers/patch.go.
import { invalid } from '#workers/apimachinery/field-error.ts'
import { goFormat } from '#workers/apimachinery/go-format.ts'
import { patchedJson } from '#workers/apimachinery/go-object-json.ts'
import { jsonTypeOf } from '#workers/apimachinery/json-type.ts'
import { badRequestStatus, invalidStatus } from '#workers/apimachinery/status-error.ts'
import { decode, unknownField } from '#workers/apis/decode.ts'
import type { Kind } from '#workers/apis/define-kind.ts'
import { openapi } from '#workers/apis/openapi.ts'
import { reject } from '../status-error.ts'

const operationFields = ['op', 'path', 'from', 'value']

/** The strict decoding errors for unknown fields in the operations of a JSON patch. */
export function unknownFields(operations: unknown): string[] {
  return (Array.isArray(operations) ? operations : []).flatMap((operation: unknown, index) => {
    checkOperation(operation)
    const others = Object.keys(operation ?? {}).filter((name) => !operationFields.includes(name))
    return others.map((name) => unknownField(`[${index}].${name}`))
  })
}

/** Upstream's strict decoder is the first to read an operation, so type errors use its wording. */
function checkOperation(operation: unknown): void {
  if (operation === null) return
  const wrong = (type: string, into: string) =>
    reject(badRequestStatus(`error decoding patch: json: cannot unmarshal ${type} into Go ${into}`))
  if (typeof operation !== 'object' || Array.isArray(operation))
    wrong(jsonTypeOf(operation), 'value of type handlers.jsonPatchOp')
  const fields = operation as Readonly<Record<string, unknown>>
  for (const name of ['op', 'path', 'from'])
    if (typeof (fields[name] ?? '') !== 'string')
      wrong(jsonTypeOf(fields[name]), `struct field jsonPatchOp.${name} of type string`)
}

/** Rejects a patch whose result is not an object. */
export function rejectPatched(patched: unknown): never {
  const text = JSON.stringify(patched)
  const type = jsonTypeOf(patched)
  const struct =
    'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }'
  const mismatch = `json: cannot unmarshal ${type} into Go value of type ${struct}`
  const reason =
    patched === null ? "Object 'Kind' is missing in 'null'" : `couldn't get version/kind; json parse error: ${mismatch}`
  return reject(invalidStatus({ group: '', kind: '' }, '', [invalid('patch', text, reason)]))
}

/** The error quotes the whole patched object, or for a strategic merge patch, the patch that was `sent`. */
export function rejectPatch(
  kind: Pick<Kind, 'schema'>,
  sent: unknown,
  existing: object,
  patched: object,
  reason: string | undefined,
): never {
  const patchedText = sent === undefined ? patchedJson(openapi, kind.schema, patched, existing) : goFormat(sent)
  // An undefined reason means that the object has no kind.
  const why = reason ?? `Object 'Kind' is missing in '${patchedText}'`
  const cause = invalid('patch', patchedText, sent === undefined ? why : (conversionErrorIn(kind, patched) ?? why))
  return reject(invalidStatus({ group: '', kind: '' }, '', [cause]))
}

function conversionErrorIn(kind: Pick<Kind, 'schema'>, patched: object): string | undefined {
  const decoded = decode(kind.schema, patched)
  return 'error' in decoded ? decoded.conversion : undefined
}
