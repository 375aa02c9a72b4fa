// Selects the enabled subcharts and computes the values that templates see. Like chartutil.ProcessDependencies and CoalesceValues.
import { fail } from '../errors.ts'
import type { Chart, Dependency } from './chart.ts'
import { satisfies } from './semver.ts'
import { coalesceTables, deepCopy, get, isMap, mergeValues, put, type Values, valueAt } from './values.ts'

export function missingDependencies({ metadata, subcharts }: Chart): string[] {
  return (metadata.dependencies ?? [])
    .map(({ name }) => name)
    .filter((name) => !subcharts.some((one) => one.metadata.name === name))
}

/** The chart with aliases applied, without disabled subcharts, and with imported values. */
export function resolveDependencies(chart: Chart, given: Values): Chart {
  const aliased = withAliases(chart)
  const values = coalesceValues(aliased, given)
  const tags = get(values, 'tags')
  return withImports(onlyEnabled(aliased, values, isMap(tags) ? tags : {}))
}

function withAliases(chart: Chart): Chart {
  const declared = chart.metadata.dependencies ?? []
  const isFor = ({ name, version }: Dependency, { metadata }: Chart): boolean =>
    metadata.name === name && satisfies(metadata.version, version ?? '')
  const undeclared = chart.subcharts.filter((subchart) => !declared.some((one) => isFor(one, subchart)))
  const named = declared.flatMap((dependency) => {
    const found = chart.subcharts.find((subchart) => isFor(dependency, subchart))
    return found ? [{ ...found, metadata: { ...found.metadata, name: dependency.alias ?? dependency.name } }] : []
  })
  return { ...chart, subcharts: [...undeclared, ...named].map(withAliases) }
}

function onlyEnabled(chart: Chart, values: Values, tags: Values): Chart {
  const declared = chart.metadata.dependencies
  const isEnabled = ({ condition = '', tags: own = [] }: Dependency): boolean => {
    const decided = condition
      .split(',')
      .map((path) => valueAt(values, path.trim()))
      .find((one) => typeof one === 'boolean')
    const states = own.map((tag) => get(tags, tag))
    return decided ?? (states.includes(true) || !states.includes(false))
  }
  const disabled = new Set(declared?.filter((one) => !isEnabled(one)).map(({ name, alias }) => alias ?? name))
  const subcharts = chart.subcharts
    .filter(({ metadata }) => !disabled.has(metadata.name))
    .map((subchart) => onlyEnabled(subchart, get(values, subchart.metadata.name) as Values, tags))
  const metadata = declared ? { ...chart.metadata, dependencies: declared.filter(isEnabled) } : chart.metadata
  return { ...chart, metadata, subcharts }
}

function withImports(parent: Chart): Chart {
  const chart = { ...parent, subcharts: parent.subcharts.map(withImports) }
  const imports = (chart.metadata.dependencies ?? []).flatMap(({ name, alias, 'import-values': list = [] }) =>
    list.map((one) =>
      typeof one === 'string'
        ? { from: `${alias ?? name}.exports.${one}`, to: '.' }
        : { from: `${alias ?? name}.${one?.child}`, to: one?.parent ?? '.' },
    ),
  )
  if (imports.length === 0) return chart
  const all = coalesceValues(chart, {})
  const values = deepCopy(chart.values)
  for (const { from, to } of imports) {
    const table = valueAt(all, from)
    if (!isMap(table)) continue
    coalesceTables(
      values,
      to
        .split('.')
        .filter(Boolean)
        .reduceRight((inner, key) => put({}, key, inner), table),
      true,
    )
  }
  return { ...chart, values }
}

/** A null in values.yaml is no default. */
function withoutNulls(value: unknown): unknown {
  if (!isMap(value)) return value
  return Object.fromEntries(
    Object.entries(value).flatMap(([key, one]) => (one === null ? [] : [[key, withoutNulls(one)]])),
  )
}

/** The given values over the defaults of the chart and its subcharts, with `global` passed down. */
export function coalesceValues(chart: Chart, given: Values): Values {
  const values = deepCopy(given)
  for (const [key, written] of Object.entries(chart.values)) {
    const value = get(values, key)
    // A null for a subchart's value must reach the subchart to remove its default.
    const isSubchart = chart.subcharts.some(({ metadata }) => metadata.name === key)
    const fallback = isSubchart ? written : withoutNulls(written)
    if (value === null || (value === undefined && fallback === null)) delete values[key]
    else if (value === undefined) put(values, key, deepCopy(fallback))
    else if (isMap(value) && isMap(fallback)) coalesceTables(value, fallback, isSubchart)
  }
  const globals = get(values, 'global')
  for (const subchart of chart.subcharts) {
    const { name } = subchart.metadata
    const own = get(values, name) ?? {}
    if (!isMap(own)) fail(`type mismatch on ${name}: the values of a subchart must be a map`)
    const ownGlobals = get(own, 'global')
    const global = mergeValues(isMap(ownGlobals) ? ownGlobals : {}, isMap(globals) ? globals : {})
    put(values, name, coalesceValues(subchart, { ...own, global }))
  }
  return values
}
