// A value as Go's fmt.Sprint writes it: `map[a:b]`, `[x y]`.
import { byBytes, isObject } from '../../../apimachinery/json-value.ts'

export function goText(value: unknown): string {
  if (value === null || value === undefined) return '<nil>'
  if (Array.isArray(value)) return `[${value.map(goText).join(' ')}]`
  if (isObject(value))
    return `map[${Object.keys(value)
      .sort(byBytes)
      .map((key) => `${key}:${goText(value[key])}`)
      .join(' ')}]`
  if (typeof value === 'number' && !Number.isInteger(value)) return goFloat(value)
  return typeof value === 'symbol' ? '<nil>' : String(value)
}

/** With an exponent from a million on, and below a ten thousandth. */
export function goFloat(value: number): string {
  const text = value.toExponential()
  const exponent = Number(text.split('e')[1])
  return exponent >= -4 && exponent < 6 ? String(value) : text.replace(/e([-+])(\d)$/, 'e$10$2')
}
