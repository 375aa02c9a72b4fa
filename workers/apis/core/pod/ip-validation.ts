// Validates an IP address in a pod spec.
import { type FieldError, invalid } from '#workers/apimachinery/field-error.ts'
import { parseStrictIp } from '#workers/lib/ip.ts'

export function validateIp(text: string, path: string): FieldError[] {
  if (parseStrictIp(text)) return []
  return [invalid(path, text, 'must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)')]
}
