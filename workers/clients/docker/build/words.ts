// Quotes and variables in a Dockerfile. Like BuildKit's frontend/dockerfile/shell.
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { ClientError } from '#workers/runtime-client/connection.ts'

export type Variables = ReadonlyMap<string, string>

const variable = String.raw`\$\{(?:[^{}]|\{[^{}]*\})*\}|\$\w+`
const escapeOrVariable = new RegExp(String.raw`\\[$"\\]|${variable}`, 'g')
const token = new RegExp(String.raw`'[^']*'|"(?:\\.|[^"\\])*"|\\.|${variable}|["']`, 'gs')
const word = new RegExp(String.raw`(?:'[^']*'|"(?:\\.|[^"\\])*"|\\.|${variable}|\S)+`, 'gs')

/** Splits at white space outside of quotes, and expands nothing. */
export function splitWords(text: string): string[] {
  return text.match(word) ?? []
}

/** Removes quotes and replaces variables. */
export function expand(text: string, variables: Variables): string {
  return text.replace(token, (found) => {
    if (found.length === 1)
      throw new ClientError(
        `failed to process "${text}": unexpected end of statement while looking for matching ${found === '"' ? 'double' : 'single'}-quote`,
      )
    if (found.startsWith("'")) return found.slice(1, -1)
    if (found.startsWith('"')) return expandVariables(found.slice(1, -1), variables)
    return found.startsWith('\\') ? found.slice(1) : substitute(found, variables)
  })
}

/** As between double quotes. */
export function expandVariables(text: string, variables: Variables): string {
  return text.replace(escapeOrVariable, (found) =>
    found.startsWith('\\') ? found.slice(1) : substitute(found, variables),
  )
}

function substitute(reference: string, variables: Variables): string {
  const [, name, colon, operator, operand = ''] = /^\$\{?(\w+)(?:(:?)([-+?])(.*)\}|\}?)$/s.exec(reference) ?? []
  if (name === undefined) throw new ClientError(notSupported(`the substitution ${reference}`))
  const value = variables.get(name)
  const isSet = colon ? Boolean(value) : value !== undefined
  if (operator === '+') return isSet ? expand(operand, variables) : ''
  if (operator === '?' && !isSet) throw new ClientError(`${name}: ${operand || 'is not allowed to be unset'}`)
  return operator === '-' && !isSet ? expand(operand, variables) : (value ?? '')
}

/** `KEY=value` as a pair. The value is undefined without an equals sign. */
export function splitPair(text: string): [key: string, value: string | undefined] {
  const at = text.indexOf('=')
  return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + 1)]
}
