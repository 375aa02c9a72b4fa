// kubectl apply: creates or updates objects from manifests. Like kubectl/pkg/cmd/apply.

import { canonicalJson } from '#workers/apimachinery/canonical-json.ts'
import { type JsonObject, stringAt } from '#workers/apimachinery/json-value.ts'
import { applyObject } from '../apply/apply-object.ts'
import { serverSideManager } from '../apply/apply-on-server.ts'
import type { Applied, ApplyOptions } from '../apply/apply-options.ts'
import { type PruneResource, prune, prunedByDefault, pruneResourcesOf } from '../apply/prune.ts'
import { reportManifest } from '../apply/report-manifest.ts'
import { recorded, recordFlags } from '../change-cause.ts'
import type { Command, Context } from '../command.ts'
import { sendDelete } from '../deletion.ts'
import { deletionBodyOf } from '../deletion-flags.ts'
import { CommandError, ConnectionError, describeError, fail, plainMessage, throwAll } from '../errors.ts'
import { dryRunFlags, fileFlags, managerFlags, outputFlags, selectorFlags, validateFlags } from '../flag-sets.ts'
import { logWarning } from '../klog.ts'
import { DonePrinter, dryRunOf, objectPrinter } from '../printers/printer.ts'
import { matchesLabels } from '../resource/label-match.ts'
import { gather, type Info, infosFromFiles, requireFiles } from '../resource/selection.ts'
import { noteStandInOperators } from '../stand-in-operators.ts'
import { editLastApplied, setLastApplied, viewLastApplied } from './apply-last-applied.ts'

const clientSideManager = 'kubectl-client-side-apply'

export const serverSideFlags = {
  'server-side': { type: 'bool', value: 'false', help: 'Have the server merge the fields' },
  'force-conflicts': { type: 'bool', value: 'false', help: 'Take fields from other managers; with --server-side' },
  ...managerFlags(clientSideManager),
} as const

export const pruneFlags = {
  prune: {
    type: 'bool',
    value: 'false',
    help: 'Delete what was applied before and is in no manifest; needs -l or --all',
  },
  'prune-allowlist': { type: 'array', value: '', help: 'Kinds that --prune looks at, as group/version/kind' },
} as const

export const apply: Command = {
  name: 'apply',
  short: 'Apply a configuration to a resource by file name or stdin.',
  usage: '(-f FILENAME | -k DIRECTORY) [options]',
  flags: {
    ...fileFlags,
    ...outputFlags,
    ...recordFlags,
    ...dryRunFlags,
    ...selectorFlags,
    ...validateFlags,
    ...serverSideFlags,
    ...pruneFlags,
    applyset: {
      type: 'string',
      value: '',
      help: '[RESOURCE/]NAME of the object that tracks what --prune deletes; needs KUBECTL_APPLYSET=true',
    },
    all: { type: 'bool', value: 'false', help: 'Prune whatever its labels are; with --prune' },
    force: { type: 'bool', value: 'false', help: 'Delete and create again what cannot be patched' },
    'grace-period': {
      type: 'int',
      value: '-1',
      help: 'Seconds given to terminate gracefully; with --prune or --force',
    },
    cascade: { type: 'string', value: 'background', bare: 'background', help: 'background, orphan or foreground' },
    'openapi-patch': {
      type: 'bool',
      value: 'true',
      help: 'Accepted, without effect: the built-in schema is that of the server',
    },
    overwrite: { type: 'bool', value: 'true', help: 'Resolve conflicts in favour of the manifest' },
    subresource: { type: 'string', value: '', help: 'Apply to this part of the object; with --server-side' },
    timeout: { type: 'duration', value: '0s', help: 'How long to wait before giving up on a deletion' },
    wait: { type: 'bool', value: 'false', help: 'Wait until deleted resources are gone' },
  },
  gatedFlags: { applyset: 'KUBECTL_APPLYSET' },
  subcommands: [viewLastApplied, setLastApplied, editLastApplied],
  async run(context) {
    const files = requireFiles(context)
    const options = applyOptions(context)
    checkPrune(context, options)
    const printer = new ApplyPrinter(context, options)
    const prunes = context.flags.bool('prune')
    const applySet = context.flags.string('applyset')
      ? await (await context.host.load(() => import('../apply/apply-set.ts'))).ApplySet.fromFlags(
          context,
          options.dryRun,
        )
      : undefined
    const allowlist = prunes ? await pruneResourcesOf(context.client(), context.flags.all('prune-allowlist')) : []
    const {
      infos,
      errors: problems,
      hasDescriptions,
    } = await infosFromFiles(context, files, true).catch(explainUnreachable(context))
    const errors: unknown[] = [...problems]
    const selector = context.flags.string('selector')
    const chosen = infos
      .filter(({ object }) => selector === '' || matchesLabels(selector, object))
      .map((info) => ({ ...info, object: recorded(context, info.object) }))
    // With nothing to keep, pruning would delete everything.
    if (chosen.length === 0 && errors.length === 0 && (prunes || !hasDescriptions)) fail('no objects passed to apply')
    const uids = new Set<string>()
    for (const info of (await applySet?.add(chosen)) ?? chosen)
      await gather(errors, async () => {
        const applied = await applyObject(context.client(), info, options)
        uids.add(stringAt(applied.object, 'metadata', 'uid'))
        printer.applied(info, applied)
      })
    if (options.dryRun === 'none') reportManifests(context, errors)
    throwAll(errors)
    printer.finish()
    await noteStandInOperators(context, chosen)
    if (applySet) await applySet.prune(uids, pruner(context, options))
    else if (prunes) await pruneRest(context, options, chosen, allowlist, uids)
  },
}

/** An error that names no file is reported with the last one. */
function reportManifests(context: Context, errors: readonly unknown[]): void {
  const files = [...context.manifests.keys()]
  // The description of an invalid object leaves out its file.
  const fileOf = (error: unknown): string | undefined =>
    files.find((file) => plainMessage(error).includes(`"${file}"`)) ??
    files.find((file) => describeError(error).text.includes(file)) ??
    files.at(-1)
  for (const [file, text] of context.manifests) {
    const rejections = errors
      .filter((error) => fileOf(error) === file)
      .map((error) => ({ message: describeError(error).text.trimEnd() }))
    const { namespace } = context.client()
    const isKustomization = file === context.flags.string('kustomize')
    reportManifest(context.host, { file, text, namespace, rejections, ...(isKustomization && { isKustomization }) })
  }
}

/** With an output format, all applied objects are printed together at the end. */
class ApplyPrinter {
  readonly #context: Context
  readonly #lines: DonePrinter
  readonly #objects: JsonObject[] = []
  readonly #hasFormat: boolean

  constructor(context: Context, { dryRun }: ApplyOptions) {
    this.#context = context
    const output = context.flags.string('output')
    this.#hasFormat = output !== '' && output !== 'name'
    this.#lines = new DonePrinter(context, dryRun)
  }

  applied({ resource, name }: Info, { operation, object }: Applied): void {
    if (this.#hasFormat) this.#objects.push(object)
    else this.#lines.done(resource, name, operation, object)
  }

  finish(): void {
    const [only] = this.#objects
    if (only === undefined) return
    if (this.#objects.length === 1) return this.#context.out(objectPrinter(this.#context)?.(only, '') ?? '')
    const items = this.#objects.map((object) => JSON.parse(canonicalJson(object)) as JsonObject)
    const list = { kind: 'List', apiVersion: 'v1', metadata: {}, items }
    this.#context.out(objectPrinter(this.#context, true)?.(list, '') ?? '')
  }
}

export function applyOptions(context: Context): ApplyOptions {
  const { flags } = context
  const serverSide = flags.bool('server-side')
  const dryRun = dryRunOf(context)
  const subresource = flags.string('subresource')
  const fieldValidation = fieldValidationOf(context)
  if (flags.bool('force-conflicts') && !serverSide) fail('--force-conflicts only works with --server-side')
  if (dryRun === 'client' && serverSide)
    fail("--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)")
  if (serverSide && flags.bool('force')) fail('--force cannot be used with --server-side')
  if (dryRun === 'server' && flags.bool('force')) fail('--dry-run=server cannot be used with --force')
  if (subresource !== '' && !serverSide) fail('--subresource can only be specified for --server-side')
  return {
    dryRun,
    serverSide,
    subresource,
    forceConflicts: flags.bool('force-conflicts'),
    force: flags.bool('force'),
    overwrite: !flags.has('overwrite') || flags.bool('overwrite'),
    deletion: flags.bool('force') ? deletionBodyOf(context) : {},
    fieldManager: fieldManagerOf(context),
    fieldValidation,
    warn: context.err,
  }
}

/** Like GetApplyFieldManagerFlag. */
export function fieldManagerOf({ flags }: Context): string {
  return flags.bool('server-side') && !flags.has('field-manager') ? serverSideManager : flags.string('field-manager')
}

/** Like ApplyOptions.Validate. */
function checkPrune({ flags }: Context, { serverSide }: ApplyOptions): void {
  const [all, selector] = [flags.bool('all'), flags.string('selector')]
  if (all && selector !== '') fail('cannot set --all and --selector at the same time')
  if (!flags.bool('prune')) return flags.string('applyset') ? fail('--applyset requires --prune') : undefined
  if (flags.bool('force')) fail('--force cannot be used with --prune')
  if (flags.string('applyset')) {
    const other = ['all', 'selector', 'prune-allowlist'].find((name) => flags.has(name))
    return other ? fail(`--${other} is incompatible with --applyset`) : undefined
  }
  if (!all && selector === '')
    fail(
      'all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all flag. If you did not mean to prune all resources, specify a label selector',
    )
  if (serverSide) fail("--prune is in alpha and doesn't currently work on objects created by server-side apply")
}

async function pruneRest(
  context: Context,
  options: ApplyOptions,
  applied: readonly Info[],
  allowlist: readonly PruneResource[],
  uids: ReadonlySet<string>,
): Promise<void> {
  if (allowlist.length === 0) warnOfDefaults(context)
  const client = context.client()
  const namespaces = new Set(applied.filter(({ resource }) => resource.namespaced).map(({ namespace }) => namespace))
  if (client.config.namespaceGiven) namespaces.add(client.namespace)
  const resources = allowlist.length > 0 ? allowlist : prunedByDefault
  await prune(client, resources, context.flags.string('selector'), { namespaces, uids }, pruner(context, options))
}

/** Deletes an object and prints that it was pruned. */
function pruner(context: Context, { dryRun }: ApplyOptions): (info: Info) => Promise<void> {
  const printer = new DonePrinter(context, dryRun)
  const options = deletionBodyOf(context)
  return async (info) => {
    const body = dryRun === 'server' ? { ...options, dryRun: ['All'] } : options
    if (dryRun !== 'client') await sendDelete(context.client(), info, body)
    printer.done(info.resource, info.name, 'pruned', info.object)
  }
}

export function warnOfDefaults({ host, err }: Context): void {
  logWarning(
    host,
    err,
    'prune.go:71',
    'Deprecated: kubectl apply will no longer prune non-namespaced resources by default when used with the --namespace flag in a future release. To preserve the current behaviour, list the resources you want to target explicitly in the --prune-allowlist flag.',
  )
}

/** `--validate` as the server's parameter. */
export function fieldValidationOf(context: Context): string {
  switch (context.flags.string('validate')) {
    case 'true':
    case 'strict':
      return 'Strict'
    case 'warn':
      return 'Warn'
    case 'false':
    case 'ignore':
      return 'Ignore'
    default:
      return fail(
        `invalid - validate option "${context.flags.string('validate')}"; must be one of: strict (or true), warn, ignore (or false)`,
      )
  }
}

/** kubectl first downloads the validation schema, so that step fails when the server is unreachable. */
export function explainUnreachable(context: Context): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof ConnectionError) || fieldValidationOf(context) === 'Ignore') throw error
    const url = `${context.client().config.serverUrl}/openapi/v2?timeout=32s`
    throw new CommandError(
      `error: error validating "${context.flags.all('filename')[0] ?? ''}": error validating data: failed to download openapi: Get "${url}": ${error.reason}; if you choose to ignore these errors, turn validation off with --validate=false`,
    )
  }
}
