// kubectl set subject: adds users, groups and service accounts to role bindings. Like kubectl/pkg/cmd/set/set_subject.go.

import { isObject, type JsonObject, listAt } from '#workers/apimachinery/json-value.ts'
import { pathOf } from '#workers/client-go/rest-client.ts'
import { patchTypes } from '../client.ts'
import type { Command, Context } from '../command.ts'
import { fail, throwAll, VerbatimError } from '../errors.ts'
import { selectorFlags } from '../flag-sets.ts'
import { DonePrinter, dryRunOf } from '../printers/printer.ts'
import { gather, type Info } from '../resource/selection.ts'
import { asTyped } from '../resource/typed-object.ts'
import { subjectFlags, subjectsOf } from './create-role-binding.ts'
import { checkLocalDryRun, objectName, setFlags, targetsOfSet } from './set-template.ts'

export const setSubject: Command = {
  name: 'subject',
  short: 'Update the user, group, or service account in a role binding or cluster role binding',
  usage:
    '(-f FILENAME | TYPE NAME) [--user=username] [--group=groupname] [--serviceaccount=namespace:serviceaccountname] [--dry-run=server|client|none] [options]',
  flags: {
    ...setFlags,
    ...selectorFlags,
    ...subjectFlags,
  },
  async run(context) {
    const { flags } = context
    const infos = await targetsOfSet(context, context.args)
    checkLocalDryRun(context)
    if (flags.bool('all') && flags.string('selector') !== '') fail('cannot set --all and --selector at the same time')
    const names = ['user', 'group', 'serviceaccount']
    if (names.every((name) => flags.all(name).length === 0))
      fail('you must specify at least one value of user, group or serviceaccount')
    const subjects = subjectsOf(flags, context.client().namespace)
    const errors: unknown[] = []
    for (const info of infos) await gather(errors, () => change(context, info, subjects))
    throwAll(errors)
  },
}

async function change(context: Context, info: Info, subjects: readonly JsonObject[]): Promise<void> {
  const { flags } = context
  const { kind, group } = info.resource
  if (group !== 'rbac.authorization.k8s.io' || !['RoleBinding', 'ClusterRoleBinding'].includes(kind))
    throw new VerbatimError(
      `error: ${objectName(info)} setting subjects is only supported for RoleBinding/ClusterRoleBinding`,
    )
  const before = listAt(info.object, 'subjects').filter(isObject)
  const identity = (one: JsonObject): string => JSON.stringify([one['kind'], one['name'], one['namespace'] ?? ''])
  const known = new Set(before.map(identity))
  const added = subjects.filter((one) => !known.has(identity(one)))
  if (added.length === 0) return
  const dryRun = dryRunOf(context)
  const local = flags.bool('local')
  const printer = new DonePrinter(context, dryRun, local)
  const after = { ...info.object, subjects: [...before, ...added] }
  if (local || dryRun === 'client')
    return printer.done(info.resource, info.name, 'subjects updated', local ? asTyped(after) : after)
  const client = context.client()
  const path = pathOf(info.resource, client.namespaceFor(info.resource, info.namespace), info.name)
  const query = { fieldManager: flags.string('field-manager'), dryRun: dryRun === 'server' ? 'All' : undefined }
  const body = { subjects: after.subjects }
  const updated = await client.request<JsonObject>('PATCH', path, { body, contentType: patchTypes.strategic, query })
  printer.done(info.resource, info.name, 'subjects updated', updated)
}
