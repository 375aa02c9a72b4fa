// The report that install, upgrade, status, test and `get all` print.
import { printYaml } from '#workers/apimachinery/yaml-printer.ts'
import { toJson } from '../chart/values.ts'
import type { Context } from '../command.ts'
import { withSource } from '../engine/manifests.ts'
import { formatGoTime, layouts } from '../go-time.ts'
import { printOutput } from '../output.ts'
import { computedValues, type Release } from './release.ts'

export function showTime(timestamp: string | undefined, layout: string = layouts.ansic): string {
  const unixMs = Date.parse(timestamp ?? '')
  return Number.isNaN(unixMs) ? '-' : formatGoTime(unixMs, layout)
}

export function hooksText({ hooks = [] }: Release): string {
  return hooks.map(({ path, manifest }) => withSource(path, manifest)).join('')
}

export type Details = { readonly all?: boolean; readonly hideNotes?: boolean; readonly resources?: string }

export function printRelease(context: Context, release: Release, details: Details = {}): void {
  const { labels: _, ...data } = release
  printOutput(context, data, () => report(context, release, details))
}

function report({ flags }: Context, release: Release, { all, hideNotes, resources }: Details): string {
  const { info, chart, hooks = [] } = release
  const isVerbose = all || flags.bool('debug')
  const tests = hooks.filter(({ events, last_run }) => events.includes('test') && last_run?.started_at)
  return [
    `NAME: ${release.name}\nLAST DEPLOYED: ${showTime(info.last_deployed)}\nNAMESPACE: ${release.namespace}\n`,
    `STATUS: ${info.status}\nREVISION: ${release.version}\n`,
    all &&
      `CHART: ${chart.metadata.name}\nVERSION: ${chart.metadata.version}\nAPP_VERSION: ${chart.metadata.appVersion ?? ''}\n`,
    `DESCRIPTION: ${info.description}\n`,
    resources && `RESOURCES:\n${resources}\n`,
    !hooks.some(({ events }) => events.includes('test')) && 'TEST SUITE: None\n',
    ...tests.map(
      ({ name, last_run: run }) =>
        `TEST SUITE:     ${name}\nLast Started:   ${showTime(run?.started_at)}\nLast Completed: ${showTime(run?.completed_at)}\nPhase:          ${run?.phase}\n`,
    ),
    isVerbose &&
      `USER-SUPPLIED VALUES:\n${printYaml(release.config ?? null)}\nCOMPUTED VALUES:\n${printYaml(toJson(computedValues(release)))}\n`,
    (isVerbose || info.description === 'Dry run complete') &&
      `HOOKS:\n${hooksText(release)}MANIFEST:\n${release.manifest ?? ''}\n`,
    info.notes && !hideNotes && !flags.bool('hide-notes') && `NOTES:\n${info.notes.trim()}\n`,
  ]
    .filter(Boolean)
    .join('')
}
