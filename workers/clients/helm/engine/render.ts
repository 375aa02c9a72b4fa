// Renders the templates of a chart and its subcharts. Like helm/pkg/engine.

import { goQuote } from '#workers/apimachinery/go-string.ts'
import { byBytes } from '#workers/apimachinery/json-value.ts'
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { builtins, type TemplateFunctions, TemplateProblem } from '#workers/lib/go-template/builtins.ts'
import { executeTemplate, type TemplateContext, TemplateExecError } from '#workers/lib/go-template/execute.ts'
import { type Nodes, parseGoTemplate, TemplateSyntaxError } from '#workers/lib/go-template/parse.ts'
import { basename } from '#workers/os/fs/path.ts'
import { Random } from '#workers/simulation/random.ts'
import { type Chart, otherFilesOf, templatesOf } from '../chart/chart.ts'
import { deepCopy, get, type Values } from '../chart/values.ts'
import { fail } from '../errors.ts'
import { type Capabilities, capabilitiesObject, chartObject, filesObject } from './built-in-objects.ts'
import { collectionFunctions } from './collection-functions.ts'
import { define, problem } from './define.ts'
import { encodingFunctions } from './encoding-functions.ts'
import { generatorFunctions } from './generator-functions.ts'
import { numberFunctions } from './number-functions.ts'
import { stringFunctions } from './string-functions.ts'

export type RenderOptions = {
  readonly release: {
    readonly name: string
    readonly namespace: string
    readonly revision: number
    readonly isUpgrade: boolean
  }
  readonly capabilities: Capabilities
  readonly nowMs: number
  /** Of the random functions. */
  readonly seed: string
  /** Default: nothing is found. */
  readonly lookup?: (apiVersion: string, kind: string, namespace: string, name: string) => Values
  /** Makes `required` and `fail` report here and continue, as when linting. */
  readonly onFailure?: (message: string) => void
}

/** Raised by `required` and `fail`. */
class ChartFailure extends TemplateProblem {}

type Source = { readonly path: string; readonly text: string; readonly basePath: string; readonly top: Values }

/** Charts that only mention these still render. */
const unsupported =
  'abbrevboth ago b32dec b32enc decryptAES derivePassword duration durationRound encryptAES fromToml htmlDateInZone mustToDate toDate toYamlPretty'

/** In Sprig these return an error where the plain ones panic. A template fails either way. */
const withMustVariant = `append chunk compact dateModify deepCopy first fromJson has initial last merge mergeOverwrite prepend push
  regexFind regexFindAll regexReplaceAll regexReplaceAllLiteral regexSplit rest reverse slice toJson toPrettyJson toRawJson
  toToml toYaml uniq without`

function libraryFunctions({ nowMs, seed, lookup = () => ({}), onFailure }: RenderOptions): TemplateFunctions {
  const failure = (message: string): string => {
    if (!onFailure) throw new ChartFailure(message)
    onFailure(message)
    return ''
  }
  const library: TemplateFunctions = {
    ...builtins,
    ...stringFunctions,
    ...collectionFunctions,
    ...numberFunctions,
    ...encodingFunctions,
    ...generatorFunctions(nowMs, new Random(1, seed)),
    required: define('sa', (message: string, value: unknown) =>
      value === null || value === '' ? failure(message) : value,
    ),
    fail: define('s', failure),
    // Helm resolves no name without --enable-dns.
    getHostByName: define('s', () => ''),
    lookup: define('ssss', lookup),
  }
  const must = withMustVariant
    .split(/\s+/)
    .map((name) => [`must${name.replace(/./, (first) => first.toUpperCase())}`, library[name]])
  const rejected = unsupported
    .split(/\s+/)
    .map((name) => [name, define('a*', () => problem(notSupported('this function')))])
  return { ...library, ...Object.fromEntries([...must, ...rejected]) }
}

/** `values` are coalesced. Returns the output of each template by path, such as `web/templates/service.yaml`. */
export function renderChart(chart: Chart, values: Values, options: RenderOptions): Map<string, string> {
  const library = libraryFunctions(options)
  const names = new Set([...Object.keys(library), 'include', 'tpl'])
  const limits = { stepsLeft: 3_000_000, depth: 0, maxDepth: 300 }
  const contextOf = (named: TemplateContext['named']): TemplateContext => {
    const include = (name: string, dot: unknown): string => {
      const body = named.get(name) ?? problem(`template: no template ${goQuote(name)} associated with template "gotpl"`)
      return executeTemplate(name, body, dot, context)
    }
    const tpl = (text: string, dot: unknown): string => {
      try {
        const parsed = parseGoTemplate('gotpl', text, names)
        const inner =
          parsed.named.size === 0 ? context : contextOf({ get: (name) => parsed.named.get(name) ?? named.get(name) })
        return executeTemplate('gotpl', parsed.main, dot, inner).replaceAll('<no value>', '')
      } catch (error) {
        if (error instanceof TemplateSyntaxError)
          problem(`cannot parse template ${goQuote(text)}: template: gotpl:${error.line}: ${error.message}`)
        if (!(error instanceof TemplateExecError) || rootCause(error) instanceof ChartFailure) throw error
        return problem(`error during tpl function execution for ${goQuote(text)}: ${error.message}`)
      }
    }
    const functions = { ...library, include: define('sa', include), tpl: define('sm', tpl) }
    const context: TemplateContext = { named, functions, missingKey: 'zero', limits }
    return context
  }
  const sources = sourcesOf(chart, deepCopy(values), options)
  const named = parseAll(sources, names)
  const context = contextOf(named)
  const rendered = new Map<string, string>()
  for (const { path, basePath, top } of sources) {
    if (basename(path).startsWith('_')) continue
    top['Template'] = { Name: path, BasePath: basePath }
    try {
      rendered.set(path, executeTemplate(path, named.get(path) ?? [], top, context).replaceAll('<no value>', ''))
    } catch (error) {
      if (error instanceof RangeError) fail(`${path}: a value contains itself, or the output is too large`)
      if (!(error instanceof TemplateExecError)) throw error
      fail(describe(error))
    }
  }
  return rendered
}

/** Subcharts come first, so that a parent's `define` replaces theirs. */
function sourcesOf(root: Chart, rootValues: Values, { release, capabilities }: RenderOptions): Source[] {
  const { name, namespace, revision, isUpgrade } = release
  const shared = {
    Release: {
      Name: name,
      Namespace: namespace,
      Revision: BigInt(revision),
      IsUpgrade: isUpgrade,
      IsInstall: !isUpgrade,
      Service: 'Helm',
    },
    Capabilities: capabilitiesObject(capabilities),
  }
  const sources: Source[] = []
  const visit = (chart: Chart, values: Values, prefix: string): Values => {
    const subcharts = chart.subcharts.map((subchart) => {
      const key = subchart.metadata.name
      return [key, visit(subchart, get(values, key) as Values, `${prefix}/charts/${key}`)]
    })
    const Chart = chartObject(chart.metadata, chart === root)
    const top = {
      ...shared,
      Chart,
      Files: filesObject(otherFilesOf(chart)),
      Values: values,
      Subcharts: Object.fromEntries(subcharts),
    }
    for (const [path, text] of templatesOf(chart))
      if (chart.metadata.type !== 'library' || basename(path).startsWith('_'))
        sources.push({ path: `${prefix}/${path}`, text, basePath: `${prefix}/templates`, top })
    return top
  }
  visit(root, rootValues, root.metadata.name)
  return sources.sort((a, b) => b.path.split('/').length - a.path.split('/').length || byBytes(b.path, a.path))
}

function parseAll(sources: readonly Source[], functions: ReadonlySet<string>): Map<string, Nodes> {
  const named = new Map<string, Nodes>()
  const isBlank = (body: Nodes): boolean => body.every((node) => node.type === 'text' && node.text.trim() === '')
  for (const { path, text } of sources)
    try {
      const parsed = parseGoTemplate(path, text, functions)
      named.set(path, parsed.main)
      for (const [name, body] of parsed.named) if (!named.has(name) || !isBlank(body)) named.set(name, body)
    } catch (error) {
      if (!(error instanceof TemplateSyntaxError)) throw error
      fail(`parse error at (${path}:${error.line}): ${error.message}`)
    }
  return named
}

function rootCause(error: Error): Error {
  return error instanceof TemplateExecError && error.inner ? rootCause(error.inner) : error
}

function describe(error: TemplateExecError): string {
  const cause = rootCause(error)
  if (cause instanceof ChartFailure)
    return `execution error at (${error.place.file}:${error.place.at}): ${cause.message}`
  if (/error calling (?!include:)/.test(error.reason)) return error.message
  // A recursive include repeats its frame.
  const frames = new Set<string>()
  for (let frame: Error | undefined = error; frame instanceof TemplateExecError; frame = frame.inner) {
    const { place, template, reason, inner } = frame
    const text =
      inner instanceof TemplateExecError ? reason.replace(/:.*/s, ':') : reason.replace('include: ', 'include:\n')
    frames.add(`${place.file}:${place.at}\n  executing "${template}" at <${place.words}>:\n    ${text}`)
  }
  return [...frames].join('\n')
}
