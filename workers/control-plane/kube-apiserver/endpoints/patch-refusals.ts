// What is wrong with patches: operations with odd fields, and patches that leave no object of the kind. Fetched when needed.
// Like apiserver/pkg/endpoints/handlers/patch.go.
import { invalid } from '../../../apimachinery/field-error.ts'
import { goFormat } from '../../../apimachinery/go-format.ts'
import { patchedJson } from '../../../apimachinery/go-object-json.ts'
import { jsonTypeOf } from '../../../apimachinery/json-type.ts'
import { badRequestStatus, invalidStatus } from '../../../apimachinery/status-error.ts'
import { decode, unknownField } from '../../../apis/decode.ts'
import type { Kind } from '../../../apis/define-kind.ts'
import { openapi } from '../../../apis/openapi.ts'
import { refuse } from '../status-error.ts'

const operationFields = ['op', 'path', 'from', 'value']

/** What a strict decoder finds in the operations of a JSON patch that none of them has. */
export function unknownFields(operations: unknown): string[] {
  return (Array.isArray(operations) ? operations : []).flatMap((operation: unknown, index) => {
    checkOperation(operation)
    const others = Object.keys(operation ?? {}).filter((name) => !operationFields.includes(name))
    return others.map((name) => unknownField(`[${index}].${name}`))
  })
}

/** The strict decoder is the first who looks into an operation. */
function checkOperation(operation: unknown): void {
  if (operation === null) return
  const wrong = (type: string, into: string) =>
    refuse(badRequestStatus(`error decoding patch: json: cannot unmarshal ${type} into Go ${into}`))
  if (typeof operation !== 'object' || Array.isArray(operation))
    wrong(jsonTypeOf(operation), 'value of type handlers.jsonPatchOp')
  const fields = operation as Readonly<Record<string, unknown>>
  for (const name of ['op', 'path', 'from'])
    if (typeof (fields[name] ?? '') !== 'string')
      wrong(jsonTypeOf(fields[name]), `struct field jsonPatchOp.${name} of type string`)
}

/** A patch can leave something that is no object at all. */
export function refusePatched(patched: unknown): never {
  const text = JSON.stringify(patched)
  const type = jsonTypeOf(patched)
  const struct =
    'struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }'
  const mismatch = `json: cannot unmarshal ${type} into Go value of type ${struct}`
  const reason =
    patched === null ? "Object 'Kind' is missing in 'null'" : `couldn't get version/kind; json parse error: ${mismatch}`
  return refuse(invalidStatus({ group: '', kind: '' }, '', [invalid('patch', text, reason)]))
}

/** All of the object is told; of a strategic merge patch, what it `sent`. */
export function refusePatch(
  kind: Pick<Kind, 'schema'>,
  sent: unknown,
  existing: object,
  patched: object,
  reason: string | undefined,
): never {
  const told = sent === undefined ? patchedJson(openapi, kind.schema, patched, existing) : goFormat(sent)
  // What nobody has a reason for lacks its kind.
  const why = reason ?? `Object 'Kind' is missing in '${told}'`
  const cause = invalid('patch', told, sent === undefined ? why : (conversionErrorIn(kind, patched) ?? why))
  return refuse(invalidStatus({ group: '', kind: '' }, '', [cause]))
}

function conversionErrorIn(kind: Pick<Kind, 'schema'>, patched: object): string | undefined {
  const decoded = decode(kind.schema, patched)
  return 'error' in decoded ? decoded.conversion : undefined
}
