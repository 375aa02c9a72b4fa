import type { Cluster } from '../../workers/sdk/api.ts'
import { allowDownloadUsage } from '../allow-download.ts'
import type { Command } from '../command.ts'
import { createCluster } from '../node-sdk.ts'
import { checkReport } from './check-report.ts'
import { clusterUsage } from './cluster-flags.ts'
import { type Manifest, manifestRunFlags, readManifestRun, runUntil } from './manifest-run.ts'

export const checkCommand: Command = {
  usage: `Apply manifests to a new cluster, wait until it settles, and print what is wrong.
Exits with 1 if there is a problem, or a rehearsal does not complete.

Usage: wheelhouse check FILE... [flags]

FILE is a YAML or JSON file, a directory of them, an https:// URL, or - for standard input.

Flags:
  --rehearse            Also rehearse a rollout, a drain and a node failure
  --json                Print the result as JSON
  --until DURATION      Check at this virtual time, counted from power-on, instead of when the cluster has settled
  --speed N|max         Virtual seconds per second until then (default max)
  -o FORMAT             wide: text (default); json: as --json; trace: every event, then the text
${clusterUsage}
${allowDownloadUsage}`,
  flags: { ...manifestRunFlags, rehearse: false, json: false },
  takesOperands: true,
  async run(flags, io) {
    const { untilMs, speed, format, options, manifests } = await readManifestRun('check', flags, io)
    if (flags.has('json') && format === 'trace') flags.reject('o', 'json or wide with --json')
    const cluster = await createCluster(options)
    const failures: (readonly [path: string, message: string])[] = []
    for (const manifest of manifests)
      await apply(cluster, manifest).catch(({ message }: Error) => failures.push([manifest.path, message]))
    if (flags.has('until') || flags.has('speed')) await runUntil(cluster, untilMs, speed)
    const problems = await cluster.problems({ settle: !flags.has('until'), traffic: !flags.has('until') })
    // A rejected document is a problem already. These are files that could not be applied at all.
    const errors = failures
      .filter(([path]) => !problems.some(({ source }) => source?.file === path))
      .map(([path, message]) => (message.startsWith(path) ? message : `${path}: ${message}`))
    const rehearsals = flags.has('rehearse') ? await cluster.rehearse() : []
    await cluster.close()
    const result = { problems, rehearsals, errors }
    io.stdout(flags.has('json') || format === 'json' ? `${JSON.stringify(result, null, 2)}\n` : checkReport(result))
    return problems.length + errors.length > 0 || rehearsals.some(({ completed }) => !completed) ? 1 : 0
  },
}

async function apply(cluster: Cluster, { path, name, content }: Manifest): Promise<void> {
  if (content) {
    await cluster.apply(new TextDecoder().decode(content), { file: path })
    return
  }
  const { exitCode, stderr } = await cluster.exec(`kubectl apply -f '${name}'`)
  if (exitCode !== 0) throw new Error(stderr.trim())
}
