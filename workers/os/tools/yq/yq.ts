// yq: queries and edits YAML and JSON. Like mikefarah/yq 4.

import { isScalar, visit } from 'yaml'
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { type Commands, Failure } from '../../admin/command.ts'
import { attempt } from '../../fs/errno.ts'
import { type Context, tool } from '../context.ts'
import { ToolError } from '../tool-error.ts'
import { Evaluator } from './yq-evaluator.ts'
import type { Match } from './yq-match.ts'
import { isTruthy, parseDocuments, plain, prettify, resolve, textOf, toJson, toYaml } from './yq-nodes.ts'
import { parseYq } from './yq-parser.ts'

function formatOf(io: Context, option: string, firstFile = ''): 'yaml' | 'json' {
  const name = io.options.get(option)?.replace(/^=/, '') ?? 'auto'
  if (/^a(uto)?$/.test(name)) return firstFile.endsWith('.json') ? 'json' : 'yaml'
  if (/^(y|ya?ml|j|json)$/.test(name)) return name.startsWith('j') ? 'json' : 'yaml'
  throw new ToolError(`${notSupported(`the format '${name}'`)}; use yaml or json`)
}

async function readRoots(io: Context, file: string, fileIndex: number, isJson: boolean): Promise<Match[]> {
  const text = file === '-' ? await io.read(file) : attempt(() => io.fs.readFile(file))
  if (typeof text !== 'string') throw new ToolError(`open ${file}: ${text.message.toLowerCase()}`)
  return parseDocuments(text, file).map((document, documentIndex) => {
    const node = resolve(document.contents)
    // yq drops blank lines.
    visit(node, { Node: (_, one) => void (one.spaceBefore = false) })
    return { node: isJson ? prettify(node) : node, origin: { file, fileIndex, documentIndex, document } }
  })
}

function render(io: Context, results: readonly Match[], roots: readonly Match[], format: 'yaml' | 'json'): string {
  const { options } = io
  const indent = Number(options.get('I')?.replace(/^=/, '') ?? 2)
  if (!(Number.isInteger(indent) && indent >= 0 && indent < 10))
    throw new ToolError(`invalid indentation '${options.get('I')}'`)
  const unwraps = options.has('r', 'unwrapScalar') ? options.get('unwrapScalar') !== 'false' : format === 'yaml'
  const texts = results.map((match, at) => {
    const { node, origin } = match
    const previous = results[at - 1]?.origin
    const isRoot = roots.includes(match)
    const startsDocument = previous
      ? previous.documentIndex !== origin.documentIndex || previous.fileIndex !== origin.fileIndex
      : isRoot && origin.documentIndex === 0 && origin.document?.directives?.docStart === true
    const separator = startsDocument && format === 'yaml' && !options.has('N') ? '---\n' : ''
    if (unwraps && isScalar(node)) return `${separator}${textOf(node)}\n`
    if (format === 'json') return `${toJson(node, indent)}\n`
    return (
      separator +
      toYaml(options.has('P') ? prettify(node) : node, indent < 2 ? 4 : indent, isRoot ? origin.document : undefined)
    )
  })
  return texts.join('')
}

async function run(io: Context): Promise<void> {
  const { fs, options } = io
  const files = [...io.operands]
  const mode = /^(e|eval|ea|eval-all)$/.test(files[0] ?? '') ? files.shift() : 'eval'
  const isFile = files[0] === '-' || fs.tryStat(files[0] ?? '')?.type === 'file'
  const source = options.has('from-file')
    ? await io.mustRead(options.get('from-file') ?? '')
    : (options.get('expression') ?? (isFile ? '.' : files.shift()))
  if (source === undefined && io.host.stdio.isTerminal) throw new ToolError('no expression given; see yq --help')
  const expression = parseYq(source ?? '.')
  const [firstFile] = files
  if (options.has('i') && (firstFile ?? '-') === '-')
    throw new ToolError('write in place flag only applicable when giving an expression and at least one file')
  const isJson = formatOf(io, 'p', firstFile) === 'json'
  const roots: Match[] = []
  const readsNothing = options.has('n') || (files.length === 0 && io.host.stdio.isTerminal)
  for (const [index, file] of (readsNothing ? [] : files.length > 0 ? files : ['-']).entries())
    roots.push(...(await readRoots(io, file, index, isJson)))
  if (roots.length === 0)
    roots.push({ node: plain(readsNothing ? '' : 'null'), origin: { file: '', fileIndex: 0, documentIndex: 0 } })
  const groups = mode === 'ea' || mode === 'eval-all' ? [roots] : roots.map((root) => [root])
  const results = groups.flatMap((group) => new Evaluator(io, group).run(expression, group))
  const text = render(
    io,
    results,
    roots,
    options.has('j') ? 'json' : formatOf(io, 'o', options.has('p') ? '' : firstFile),
  )
  const hasMatch = !options.has('e') || results.some(({ node }) => isTruthy(node))
  if (!options.has('i')) io.out(text)
  else if (hasMatch) io.must(`open ${firstFile}`, () => fs.writeFile(firstFile ?? '', text))
  if (!hasMatch) throw new ToolError('no matches found')
}

const yq = tool(
  {
    usage: '[eval | eval-all] [EXPRESSION] [FILE]...',
    flags:
      'i|inplace n|null-input o|output-format= p|input-format= j|tojson P|prettyPrint r unwrapScalar=? I|indent= N|no-doc e|exit-status expression= from-file=',
    harmless: 'M|no-colors C|colors',
    unsupported: 's|split-exp= f|front-matter= y',
    version: 'yq (https://github.com/mikefarah/yq/) version v4.47.1',
  },
  async (io) => {
    try {
      await run(io)
    } catch (error) {
      throw error instanceof ToolError ? new Failure(`Error: ${error.message}`) : error
    }
  },
)

export const commands: Commands = { yq }
