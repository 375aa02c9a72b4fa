import type { Pod } from '../../workers/apis/core/types.ts'
import { standInWarnings } from '../../workers/playground/stand-in-warnings.ts'
import { allowDownloadUsage } from '../allow-download.ts'
import type { Command } from '../command.ts'
import { UsageError } from '../flags.ts'
import { createCluster } from '../node-sdk.ts'
import { applyManifests, applyWithStandIns } from './check-apply.ts'
import { checkReport } from './check-report.ts'
import { clusterUsage } from './cluster-flags.ts'
import { manifestRunFlags, readManifestRun, runUntil } from './manifest-run.ts'

export const checkCommand: Command = {
  usage: `Apply manifests to a new cluster, wait until it settles, and print what is wrong.
Exits with 1 if there is a problem, or a rehearsal does not complete.

Usage: wheelhouse check FILE... [flags]

FILE is a YAML or JSON file, a directory of them, an https:// URL, or - for standard input.

Flags:
  --rehearse            Also rehearse a rollout, a drain and a node failure
  --stand-ins           Add what your own cluster probably has, such as Secrets, classes, CRDs and a load balancer
  -n, --namespace NAME  Create this namespace, and use it for documents that name none
  -R, --recursive       Also read subdirectories
  --json                Print the result as JSON
  --until DURATION      Check at this virtual time, counted from power-on, instead of when the cluster has settled
  --speed N|max         Virtual seconds per second until then (default max)
  -o FORMAT             wide: text (default); json: as --json; trace: every event, then the text
${clusterUsage}
${allowDownloadUsage}`,
  flags: { ...manifestRunFlags, rehearse: false, json: false, 'stand-ins': false, n: '', namespace: 'default' },
  takesOperands: true,
  async run(flags, io) {
    const { untilMs, speed, format, options, manifests } = await readManifestRun('check', flags, io)
    if (flags.has('json') && format === 'trace') flags.reject('o', 'json or wide with --json')
    const namespaceFlag = flags.has('n') ? 'n' : 'namespace'
    const namespace = flags.text(namespaceFlag)
    if (!/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(namespace)) flags.reject(namespaceFlag, 'the name of a namespace')
    if (flags.has('stand-ins') && (flags.has('until') || flags.has('speed')))
      throw new UsageError('--stand-ins cannot be used with --until or --speed')
    const cluster = await createCluster(options)
    const { standIns, failures } = flags.has('stand-ins')
      ? await applyWithStandIns(cluster, manifests, namespace)
      : { standIns: [], failures: await applyManifests(cluster, manifests, namespace) }
    if (flags.has('until') || flags.has('speed')) await runUntil(cluster, untilMs, speed)
    const problems = await cluster.problems({ settle: !flags.has('until'), traffic: !flags.has('until') })
    // A rejected document is a problem already. These are files that could not be applied at all.
    const errors = failures
      .filter(({ path }) => !problems.some(({ source }) => source?.file === path))
      .map(({ path, message }) => (message.startsWith(path) ? message : `${path}: ${message}`))
    const objects = await cluster.objects()
    const ofKind = (kind: string): readonly unknown[] => objects.filter((object) => object.kind === kind)
    const warnings = standInWarnings(ofKind('Event'), ofKind('Pod') as readonly Pod[])
    const rehearsals = flags.has('rehearse') ? await cluster.rehearse() : []
    await cluster.close()
    const result = { problems, rehearsals, errors, warnings, standIns }
    io.stdout(
      flags.has('json') || format === 'json'
        ? `${JSON.stringify(result, null, 2)}\n`
        : checkReport(result, flags.has('stand-ins')),
    )
    return problems.length + errors.length > 0 || rehearsals.some(({ completed }) => !completed) ? 1 : 0
  },
}
