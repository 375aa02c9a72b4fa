import { allowDownloadUsage } from '../allow-download.ts'
import type { Command } from '../command.ts'
import { createCluster } from '../node-sdk.ts'
import { clusterUsage } from './cluster-flags.ts'
import { manifestRunFlags, readManifestRun, readOperands, runUntil } from './manifest-run.ts'

export const runManifestsCommand: Command = {
  usage: `Apply manifests to a new cluster, run it, and print the result. Exits with 1 if a manifest is rejected.

Usage: wheelhouse run FILE... [flags]

FILE is a YAML or JSON file, a directory of them, an https:// URL, or - for standard input.

Flags:
  -R, --recursive       Also read subdirectories
  --until DURATION      Virtual time to stop at, counted from power-on (default 120s)
  --speed N|max         Virtual seconds per second once the files are applied (default max)
  -o FORMAT             wide: kubectl get all -A -o wide (default); json: every object; trace: every event
${clusterUsage}
${allowDownloadUsage}`,
  flags: manifestRunFlags,
  takesOperands: true,
  async run(flags, io) {
    const { untilMs, speed, format, options } = readManifestRun('run', flags, io)
    const manifests = await readOperands(flags, io)
    const cluster = await createCluster(options)
    let exitCode = 0
    const exec = async (line: string, print: (text: string) => void): Promise<void> => {
      const result = await cluster.exec(line)
      print(result.stdout)
      io.stderr(result.stderr)
      if (result.exitCode !== 0) exitCode = 1
    }
    for (const { name, content } of manifests) {
      if (content)
        await cluster.writeFile(name, content).catch((error: Error) => {
          throw error.message.startsWith(name) ? error : new Error(`${name}: ${error.message}`)
        })
      await exec(`kubectl apply -f '${name}'`, io.stderr)
    }
    await runUntil(cluster, untilMs, speed)
    if (format === 'wide') await exec('kubectl get all -A -o wide', io.stdout)
    if (format === 'json')
      io.stdout(`${JSON.stringify({ apiVersion: 'v1', kind: 'List', items: await cluster.objects() }, null, 2)}\n`)
    await cluster.close()
    return exitCode
  },
}
