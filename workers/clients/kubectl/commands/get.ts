// kubectl get: shows objects as server-side tables or in full. Like kubectl/pkg/cmd/get.

import { type JsonObject, stringAt } from '#workers/apimachinery/json-value.ts'
import { isApiError, pathOf } from '#workers/client-go/rest-client.ts'
import type { Client } from '../client.ts'
import type { Command, Context } from '../command.ts'
import { absolutePath } from '../config/kubeconfig.ts'
import { CommandError, ErrorList, fail, throwAll } from '../errors.ts'
import { allNamespacesFlags, fileFlags, outputFlags, outputHelp, selectorFlags } from '../flag-sets.ts'
import { supportedResources } from '../help.ts'
import { exitWith, FatalLog } from '../klog.ts'
import { parseColumnsFile, parseCustomColumns, printCustomColumns } from '../printers/custom-columns.ts'
import { printList } from '../printers/list-printer.ts'
import { isFormat, type ObjectPrinter, objectPrinter, outputOf, splitOutput } from '../printers/printer.ts'
import { printTable, type Table, type TableOptions, tableOf } from '../printers/table-printer.ts'
import { getRaw } from '../raw-request.ts'
import { type ApiResource, shownName } from '../resource/discovery.ts'
import { acceptForTables, ageOf, selectors } from '../resource/list-request.ts'
import { listNamespace } from '../resource/scope.ts'
import {
  gather,
  infosFromFiles,
  namedTargets,
  rejectArgsWithFiles,
  rejectNamesWithSelector,
  wantedFromArgs,
  withType,
} from '../resource/selection.ts'
import { failWithoutField, sortedBy } from '../sorting.ts'
import { watchTables } from './get-watch.ts'

export const get: Command = {
  name: 'get',
  suggestFor: ['list', 'ls'],
  short: `Display one or many resources.${supportedResources}`,
  usage:
    '[(-o|--output=)json|yaml|kyaml|name|go-template|go-template-file|template|templatefile|jsonpath|jsonpath-as-json|jsonpath-file|custom-columns|custom-columns-file|wide] (TYPE[.VERSION][.GROUP] [NAME | -l label] | TYPE[.VERSION][.GROUP]/NAME ...) [flags] [options]',
  flags: {
    ...outputFlags,
    output: {
      type: 'string',
      short: 'o',
      value: '',
      help: outputHelp('custom-columns', 'custom-columns-file', 'wide'),
    },
    ...fileFlags,
    ...selectorFlags,
    ...allNamespacesFlags,
    'field-selector': { type: 'string', value: '', help: 'Field selector, such as status.phase=Running' },
    'show-labels': { type: 'bool', value: 'false', help: 'Show all labels as the last column' },
    'label-columns': { type: 'list', short: 'L', value: '', help: 'Labels to show as columns' },
    'no-headers': { type: 'bool', value: 'false', help: "Don't print headers" },
    'show-kind': { type: 'bool', value: 'false', help: 'List the resource type for the requested objects' },
    'sort-by': { type: 'string', value: '', help: 'Sort by a field, such as .metadata.name' },
    'ignore-not-found': { type: 'bool', value: 'false', help: 'Treat "not found" as success' },
    'chunk-size': { type: 'int', value: '500', help: 'Return large lists in chunks' },
    'server-print': { type: 'bool', value: 'true', help: 'Have the server make the tables' },
    watch: { type: 'bool', short: 'w', value: 'false', help: 'After listing, watch for changes' },
    'watch-only': { type: 'bool', value: 'false', help: 'Watch for changes without listing first' },
    'output-watch-events': { type: 'bool', value: 'false', help: 'Show the type of each watch event' },
    subresource: { type: 'string', value: '', help: 'Fetch this subresource: status or scale' },
    raw: { type: 'string', value: '', help: 'Raw URI to request from the server' },
  },
  async run(context) {
    const { flags, args } = context
    const watches = flags.bool('watch') || flags.bool('watch-only')
    if (flags.string('raw') !== '') {
      if (args.length > 0) fail('arguments may not be passed when --raw is specified')
      if (watches || flags.string('selector') !== '')
        fail('--raw may not be specified with other flags that filter the server request or alter the output')
      if (flags.string('output') !== '') fail('--raw and --output are mutually exclusive')
      return getRaw(context)
    }
    const output = outputOf(context)
    if (flags.bool('show-labels') && output !== '' && output !== 'wide')
      fail(`--show-labels option cannot be used with ${output} printer`)
    if (flags.all('label-columns').length > 0 && output.startsWith('custom-columns'))
      fail(`--label-columns option cannot be used with ${output} printer`)
    if (flags.bool('output-watch-events') && !watches)
      fail('--output-watch-events option can only be used with --watch or --watch-only')
    if (args.length === 0 && flags.all('filename').length === 0) failNothingToGet()
    const { format, argument } = splitOutput(output)
    if (watches) return watchTables(context, tableOptions(context, false))
    if (format === '' || format === 'wide') return getTables(context)
    const isColumns = format.startsWith('custom-columns')
    const printer = (): ObjectPrinter | undefined =>
      objectPrinter(context, false, ['custom-columns', 'custom-columns-file', 'wide'])
    // A template is validated before any request; an unknown format is reported only afterwards.
    const early = !isColumns && isFormat(format) ? printer() : undefined
    const { objects, single, errors } = await getObjects(context)
    // If the only requested object failed, print nothing.
    if (single && errors.length > 0) throwAll(errors)
    const print = isColumns ? undefined : (early ?? printer())
    if (format.startsWith('custom-columns'))
      printCustomColumns(
        format === 'custom-columns' ? parseCustomColumns(argument) : parseColumnsFile(columnsFile(context, argument)),
        objects.map(({ object }) => object),
        flags.bool('no-headers'),
        context.out,
      )
    else if (print && format === 'name')
      context.out(
        objects
          .map(({ resource, object }) => print(object, shownName(resource, stringAt(object, 'metadata', 'name'))))
          .join(''),
      )
    else if (print && (objects.length > 0 || errors.length === 0)) {
      const [first] = objects
      if (single && first && objects.length === 1) context.out(print(first.object, ''))
      else if (!single || objects.length > 1) {
        const items = objects.map(({ object }) => object)
        context.out(await printList(items, format, print, () => context.host.clock.sleep(0)))
      }
    }
    throwAll(errors)
  },
}

function columnsFile(context: Context, path: string): string {
  const text = context.host.disk.readText(absolutePath(context.host, path))
  return text ?? fail(`error reading template ${path}, open ${path}: no such file or directory`)
}

/** Gets one object, or a subresource of it. */
function getOne<T>(
  context: Context,
  client: Client,
  resource: ApiResource,
  namespace: string,
  name: string,
  accept?: string,
): Promise<T> {
  const path = pathOf(resource, client.namespaceFor(resource, namespace), name, context.flags.string('subresource'))
  return client.request<T>('GET', path, accept ? { accept } : {})
}

type Found = { readonly resource: ApiResource; readonly object: JsonObject }

/** Fetches full objects; missing ones are reported at the end. */
async function getObjects(
  context: Context,
): Promise<{ objects: readonly Found[]; single: boolean; errors: unknown[] }> {
  const client = context.client()
  const objects: Found[] = []
  const errors: unknown[] = []
  const requests = await requestsOf(context, client, errors)
  for (const { resource, namespace, name } of requests.list)
    await gatherFound(context, errors, async () => {
      const found = name
        ? [await getOne<JsonObject>(context, client, resource, namespace, name)]
        : await client.list<JsonObject>(resource, namespace, selectors(context))
      for (const object of found) objects.push({ resource, object: withType(resource, object) })
    })
  const sortBy = context.flags.string('sort-by')
  return {
    objects: sortBy
      ? sortedBy(
          objects,
          sortBy,
          ({ object }) => object,
          unsortable(context, 'sorter.go:329', '*unstructured.Unstructured'),
        )
      : objects,
    single: requests.single,
    errors,
  }
}

type Requests = {
  readonly list: readonly { readonly resource: ApiResource; readonly namespace: string; readonly name?: string }[]
  readonly single: boolean
  /** Whether objects of several kinds are asked for. */
  readonly mixed: boolean
}

async function requestsOf(context: Context, client: Client, errors: unknown[]): Promise<Requests> {
  const { flags, args } = context
  const files = flags.all('filename')
  if (files.length > 0) {
    await rejectArgsWithFiles(context)
    const { infos, errors: problems, singular } = await infosFromFiles(context, files)
    // File errors are reported as a list, even if there is only one.
    if (problems.length > 0) errors.push(new ErrorList(problems))
    const kinds = new Set(infos.map(({ resource }) => resource.plural))
    return { list: infos, single: singular, mixed: kinds.size > 1 }
  }
  if (flags.string('selector') || flags.string('field-selector')) await rejectNamesWithSelector(client, args)
  const wanted = await wantedFromArgs(client, args)
  const targets = namedTargets(context, wanted)
  if (targets.length > 0) {
    const kinds = new Set(targets.map(({ resource }) => resource.plural))
    return {
      list: targets,
      single: targets.length === 1,
      mixed: wanted.tuples.length > 0 && kinds.size > 1,
    }
  }
  if (flags.string('subresource') !== '') fail('subresource cannot be used when bulk resources are specified')
  return {
    list: wanted.resources.map((resource) => ({ resource, namespace: listNamespace(context) })),
    single: false,
    mixed: wanted.resources.length > 1,
  }
}

async function getTables(context: Context): Promise<void> {
  const client = context.client()
  const errors: unknown[] = []
  const requests = await requestsOf(context, client, errors)
  const sortBy = context.flags.string('sort-by')
  const tables: { resource: ApiResource; table: Table }[] = []
  const responses: ApiResource[] = []
  for (const { resource, namespace, name } of requests.list)
    await gatherFound(context, errors, async () => {
      const table = name
        ? tableOf(
            await getOne<unknown>(context, client, resource, namespace, name, acceptForTables(context)),
            ageOf(context),
          )
        : await listTable(context, client, resource, namespace)
      responses.push(resource)
      const last = tables.at(-1)
      if (last && name && last.resource === resource)
        tables[tables.length - 1] = {
          resource,
          table: { columns: last.table.columns, rows: [...last.table.rows, ...table.rows] },
        }
      else if (table.rows.length > 0) tables.push({ resource, table })
    })
  // kubectl sorts only within one response. For several, it reports that the field was not found.
  if (sortBy !== '' && responses.length > 1) failWithoutField(sortBy)
  const options = tableOptions(context, requests.mixed && new Set(responses.map(({ plural }) => plural)).size > 1)
  const sorted = tables
    .map(({ resource, table }) => ({ resource, table: { ...table, rows: sortedRows(context, table.rows, sortBy) } }))
    .filter(({ table }) => table.rows.length > 0)
  sorted.forEach(({ resource, table }, index) => {
    if (index > 0 && !options.noHeaders) context.out('\n')
    context.out(
      printTable(table, resource, {
        ...options,
        withNamespace: options.withNamespace && resource.namespaced,
      }),
    )
  })
  if (sorted.length === 0 && errors.length === 0 && !context.flags.bool('ignore-not-found')) {
    const namespaced = requests.list.every(({ resource }) => resource.namespaced)
    const everywhere = context.flags.bool('all-namespaces') || !namespaced
    context.err(everywhere ? 'No resources found\n' : `No resources found in ${client.namespace} namespace.\n`)
  }
  throwAll(errors)
}

function unsortable({ host }: Context, place: string, type: string): (field: string, reason: string) => never {
  return (field, reason) =>
    exitWith(host, place, `Field ${field} in ${type} is an unsortable type: interface, err: ${reason}`)
}

/** If rows cannot be compared, kubectl prints no table and reports that nothing was found. */
function sortedRows(context: Context, rows: Table['rows'], sortBy: string): Table['rows'] {
  if (sortBy === '' || rows.length < 2) return rows
  try {
    return sortedBy(rows, sortBy, ({ object }) => object, unsortable(context, 'sorter.go:375', '[][][]reflect.Value'))
  } catch (error) {
    if (!(error instanceof CommandError) || error instanceof FatalLog) throw error
    return []
  }
}

/** All pages of a list, as one table. */
async function listTable(context: Context, client: Client, resource: ApiResource, namespace: string): Promise<Table> {
  const sorted = context.flags.string('sort-by') !== ''
  let columns: Table['columns'] = []
  const rows: Table['rows'][number][] = []
  let from: string | undefined
  do {
    const body = await client.listPage<unknown>(resource, namespace, {
      accept: acceptForTables(context),
      query: {
        ...selectors(context),
        ...(sorted ? { includeObject: 'Object' } : { limit: context.flags.int('chunk-size') || undefined }),
        continue: from,
      },
    })
    const page = tableOf(body, ageOf(context))
    columns = page.columns
    for (const row of page.rows) rows.push(row)
    from = stringAt(body, 'metadata', 'continue') || undefined
  } while (from)
  return { columns, rows }
}

function tableOptions({ flags }: Context, mixed: boolean): TableOptions {
  return {
    wide: flags.string('output') === 'wide',
    noHeaders: flags.bool('no-headers'),
    withNamespace: flags.bool('all-namespaces'),
    withKind: mixed || flags.bool('show-kind'),
    showLabels: flags.bool('show-labels'),
    labelColumns: flags.all('label-columns'),
    withEvents: flags.bool('output-watch-events'),
  }
}

async function gatherFound(context: Context, errors: unknown[], step: () => Promise<void>): Promise<void> {
  const found: unknown[] = []
  await gather(found, step)
  const ignored = context.flags.bool('ignore-not-found')
  errors.push(...found.filter((error) => !(ignored && isApiError(error, 'NotFound'))))
}

function failNothingToGet(): never {
  throw new CommandError(`You must specify the type of resource to get. Use "kubectl api-resources" for a complete list of supported resources.

error: Required resource not specified.
Use "kubectl explain <resource>" for a detailed description of that resource (e.g. kubectl explain pods).
See 'kubectl get -h' for help and examples`)
}
