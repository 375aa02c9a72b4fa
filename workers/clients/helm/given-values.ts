// The values that the command line gives. Like helm/pkg/cli/values.
import { readInput } from '../../os/read-input.ts'
import { type SetMode, setValues } from './chart/set-values.ts'
import { mergeValues, parseValues, type Values } from './chart/values.ts'
import type { Context } from './command.ts'
import { wrap } from './errors.ts'
import { fetchUrl } from './repo/fetch-url.ts'

export async function givenValues(context: Context): Promise<Values> {
  const { flags, host } = context
  let values: Values = {}
  for (const path of flags.all('values'))
    values = mergeValues(
      values,
      parseValues(await readSource(context, path), `failed to parse ${path}: cannot unmarshal yaml document: `),
    )
  const modes: readonly (readonly [flag: string, mode: SetMode])[] = [
    ['set-json', 'json'],
    ['set', 'typed'],
    ['set-string', String],
    ['set-file', (path) => host.fs.readFile(path)],
    ['set-literal', 'literal'],
  ]
  for (const [flag, mode] of modes)
    for (const text of flags.all(flag)) {
      if (mode === 'json' && text.trimStart().startsWith('{'))
        values = mergeValues(values, parseValues(text, 'failed parsing --set-json data JSON: '))
      else await wrap(`failed parsing --${flag} data`, () => setValues(values, text, mode))
    }
  return values
}

async function readSource({ host }: Context, path: string): Promise<string> {
  if (/^https?:\/\//.test(path)) return fetchUrl(host, path)
  return path === '-' ? readInput(host) : host.fs.readFile(path)
}
