// What each command does with an ImageDescription in the files of `-f`. The real kubectl knows no such kind.

import { sendDescription } from '#workers/os/net/image-descriptions.ts'
import { isClusterDescription } from '#workers/well-known/cluster-description.ts'
import type { Context } from '../command.ts'
import { CommandError } from '../errors.ts'
import { dryRunOf } from '../printers/printer.ts'
import type { LoadedDocument } from './manifest-files.ts'

const methods: Readonly<Record<string, 'PUT' | 'DELETE'>> = {
  'kubectl apply': 'PUT',
  'kubectl create': 'PUT',
  'kubectl replace': 'PUT',
  'kubectl delete': 'DELETE',
}

/** Returns the errors. */
export async function takeDescriptions(
  context: Context,
  documents: readonly LoadedDocument[],
): Promise<CommandError[]> {
  const { flags, host, path } = context
  const method = methods[path]
  const errors: CommandError[] = []
  // A description has no labels, and a deletion that asks first lists only API objects.
  const isPartial =
    method &&
    path !== 'kubectl replace' &&
    (flags.string('selector') !== '' || (method === 'DELETE' && flags.bool('interactive')))
  for (const { source, document } of documents) {
    if (!method || isPartial) {
      context.err(
        `Warning: ${source}: line ${document.line}: skipping ${isClusterDescription(document.value) ? 'a ClusterDescription' : 'an ImageDescription'}, which is not an API object\n`,
      )
      continue
    }
    const dryRun = dryRunOf(context) !== 'none'
    const { outcome, message } = await sendDescription(host, document, {
      source,
      text: context.manifests.get(source),
      method,
      dryRun,
    })
    if (outcome === 'invalid' || outcome === 'failed') errors.push(new CommandError(message))
    else if (flags.string('output') === '') context.out(`${message}\n`)
    else context.err(`${message}\n`)
  }
  return errors
}
