// Ranges of IP addresses: `10.244.0.0/16`, `2001:db8::/64`.

import { type FieldError, invalid } from '../../apimachinery/field-error.ts'
import { parseCidr } from '../../lib/ip.ts'

export function validateCidr(text: string, path: string): FieldError[] {
  if (parseCidr(text) !== undefined) return []
  return [invalid(path, text, 'must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)')]
}
