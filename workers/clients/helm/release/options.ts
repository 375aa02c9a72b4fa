// How an operation changes the cluster, from its flags.
import type { Context } from '../command.ts'
import { fail } from '../errors.ts'
import type { ApplyOptions } from '../kube/objects.ts'
import type { Release } from './release.ts'

export type Options = ApplyOptions & {
  readonly dryRun: 'none' | 'client' | 'server'
  readonly wait: 'ready' | 'jobs' | undefined
  readonly timeoutMs: number
  readonly hooks: boolean
  readonly rollbackOnFailure: boolean
  readonly cleanupOnFail: boolean
  readonly maxHistory: number
}

function choice<T>(context: Context, flag: string, values: Readonly<Record<string, T>>): T {
  const text = context.flags.string(flag)
  const allowed = Object.keys(values).filter((key) => key !== '' && key !== 'unset')
  return Object.hasOwn(values, text)
    ? (values[text] as T)
    : fail(`invalid argument "${text}" for "--${flag}" flag: must be one of ${allowed.join(', ')}`)
}

/** `previous` decides what `--server-side=auto` means. */
export function optionsOf(context: Context, previous?: Release): Options {
  const { flags } = context
  const rollbackOnFailure = flags.bool('rollback-on-failure') || flags.bool('atomic')
  const waits = choice(context, 'wait', {
    '': rollbackOnFailure,
    watcher: true,
    legacy: true,
    true: true,
    hookOnly: false,
    false: false,
  })
  const auto = previous === undefined || previous.apply_method === 'ssa'
  const serverSide = choice(context, 'server-side', { '': auto, auto, true: true, false: false })
  const forceReplace = flags.bool('force-replace') || flags.bool('force')
  if (serverSide && forceReplace) fail('invalid operation: cannot use server-side apply and force replace together')
  if (!serverSide && flags.bool('force-conflicts')) fail('invalid operation: --force-conflicts needs server-side apply')
  return {
    dryRun: choice<Options['dryRun']>(context, 'dry-run', {
      '': 'none',
      none: 'none',
      false: 'none',
      unset: 'client',
      true: 'client',
      client: 'client',
      server: 'server',
    }),
    wait: waits ? (flags.bool('wait-for-jobs') ? 'jobs' : 'ready') : undefined,
    timeoutMs: flags.duration('timeout'),
    hooks: !flags.bool('no-hooks'),
    serverSide,
    forceReplace,
    forceConflicts: flags.bool('force-conflicts'),
    validate: !flags.bool('disable-openapi-validation'),
    rollbackOnFailure,
    cleanupOnFail: flags.bool('cleanup-on-fail'),
    maxHistory: flags.int('history-max'),
  }
}
