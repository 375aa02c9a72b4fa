// The text that `wheelhouse check` prints. A problem starts with `file:line:`, which editors and CI systems turn into a link.
import { groupBy } from '../../workers/lib/group-by.ts'
import type { Problem, Report } from '../../workers/sdk/api.ts'

const maxNames = 8

export function checkReport(
  { problems, notChecked, accepted, errors, warnings, notes, standIns, coverage }: Report,
  verdict: string,
  addsStandIns: boolean,
  rehearsalBlocks: readonly string[],
): string {
  const blocks = [
    standIns.length > 0 &&
      `Stand-ins were added for what is missing here. Make sure that your own cluster provides it:\n${indent(standIns.map(({ title }) => title))}`,
    ...[...groupBy(warnings, warningHeading)].map(([heading, same]) => `${heading}\n${indent(warningLines(same))}`),
    notChecked.length > 0 && `Not checked:\n${indent(notChecked.flatMap((one) => notCheckedText(one).split('\n')))}`,
    accepted.length > 0 &&
      `Accepted:\n${indent(accepted.flatMap((one) => [headingOf(one), `  ${one.title}`, `  Reason: ${one.reason}`]))}`,
    ...errors,
    ...problems.map(problemText),
    ...notes.map(noteText),
    verdict,
    !addsStandIns &&
      problems.some(({ basis }) => basis === 'cluster') &&
      'If your own cluster has what is missing here, list it in a ClusterDescription. Without one, add --stand-ins.',
    ...rehearsalBlocks,
    coverageText(coverage, notChecked.length),
  ]
  // Names and logs are the user's text, and must not control the terminal.
  return `${blocks
    .filter(Boolean)
    .join('\n\n')
    .replace(/[^\P{Cc}\n\t]/gu, '')}\n`
}

function coverageText({ files, skipped, workloads, images }: Report['coverage'], notChecked: number): string {
  const { ready, notReady, idle } = workloads
  const named = (label: string, names: readonly string[]): string[] =>
    names.length === 0
      ? []
      : [
          `  ${label}: ${names.slice(0, maxNames).join(', ')}${names.length > maxNames ? ` and ${names.length - maxNames} more` : ''}`,
        ]
  return `Coverage:\n${indent([
    `Files: ${files.length} read, ${skipped.filter(({ object }) => !object).length} skipped`,
    ...skipped.map(({ file, object, reason }) => `  Skipped ${object ? `${object} in ` : ''}${file}: ${reason}`),
    `Workloads: ${ready.length} of ${ready.length + notReady.length + idle.length} ready`,
    ...named('Not ready', notReady),
    ...named('Ran no pod', idle),
    `Images: ${images.modeled.length} modeled, ${images.described.length} described, ${images.guessed.length} guessed`,
    ...named('Guessed', images.guessed),
    ...(images.guessed.length > 0
      ? ['  Their programs did not run. Check their ports, probes and settings on a real cluster.']
      : []),
    ...named('Not run', images.notRun),
    ...(notChecked > 0 ? [`Findings not checked: ${notChecked}`] : []),
  ])}`
}

function placeOf(source: Problem['source']): string {
  return source ? `${source.file}:${source.line}: ` : ''
}

function headingOf({ source, object }: Problem): string {
  return placeOf(source) + object
}

function warningHeading({ source, object, image }: Report['warnings'][number]): string {
  return `${placeOf(source)}Warning: ${[object, image].filter(Boolean).join(', ')}`.trimEnd()
}

function warningLines(warnings: Report['warnings']): string[] {
  return [...groupBy(warnings, ({ cause }) => cause)].flatMap(([cause, same]) => [
    ...same.map(({ message }) => message),
    ...(cause ? [`cause: ${cause}`] : []),
  ])
}

function noteText({ source, object, title, advice, cause }: Problem): string {
  return `${placeOf(source)}Note: ${object}\n${indent([title, ...(advice ? [advice] : []), `cause: ${cause}`])}`
}

function notCheckedText(finding: Problem): string {
  const reason =
    finding.basis === 'cluster'
      ? 'This depends on your cluster.'
      : 'The simulation cannot tell whether this happens on a real cluster.'
  return problemText({ ...finding, advice: `${reason} ${finding.advice ?? ''}`.trim(), effects: [], command: '' })
}

function problemText(problem: Problem): string {
  const { title, cause, basis, effects, advice, evidence, command } = problem
  const quoted = evidence.split('\n').map((line) => line && `> ${line}`)
  const details = [advice, ...quoted, ...effects.map(({ message }) => `- ${message}`), command && `$ ${command}`]
  return `${headingOf(problem)}\n${indent([title, ...details.flatMap((line) => line || []), `cause: ${cause}, basis: ${basis}`])}`
}

function indent(lines: readonly string[]): string {
  return lines.map((line) => `  ${line}`).join('\n')
}
