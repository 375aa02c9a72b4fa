// The Go templates of `--format` and `--template`. Like github.com/docker/cli/templates.
import { builtins, type TemplateFunctions } from '../lib/go-template/builtins.ts'
import { executeTemplate, TemplateExecError } from '../lib/go-template/execute.ts'
import { parseGoTemplate, TemplateSyntaxError } from '../lib/go-template/parse.ts'
import { ClientError } from './connection.ts'

const toJson = (value: unknown): string =>
  JSON.stringify(value, (_, one) => (typeof one === 'bigint' ? Number(one) : one))

const functions: TemplateFunctions = {
  ...builtins,
  json: { parameters: 'a', call: ([value]) => toJson(value ?? null) },
  join: { parameters: 'ls', call: ([list, separator]) => (list as unknown[]).join(`${separator}`) },
  split: { parameters: 'ss', call: ([text, separator]) => `${text}`.split(`${separator}`) },
  lower: { parameters: 's', call: ([text]) => `${text}`.toLowerCase() },
  upper: { parameters: 's', call: ([text]) => `${text}`.toUpperCase() },
}

export function renderTemplate(source: string, value: unknown): string {
  const data: unknown = JSON.parse(toJson(value), (_, one) => (Number.isInteger(one) ? BigInt(one) : one))
  try {
    const { main, named } = parseGoTemplate('', source, new Set(Object.keys(functions)))
    const limits = { stepsLeft: 100_000, depth: 0, maxDepth: 100 }
    return executeTemplate('', main, data, { named, functions, missingKey: 'error', limits })
  } catch (error) {
    if (!(error instanceof TemplateSyntaxError || error instanceof TemplateExecError)) throw error
    throw new ClientError(`template parsing error: ${error.message}`)
  }
}
