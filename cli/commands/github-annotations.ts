// Workflow commands, which GitHub Actions shows at a file's line in a pull request. The escapes are those of @actions/core.
import { existsSync } from 'node:fs'
import { relative, sep } from 'node:path'
import type { Problem, Report } from '../../workers/sdk/api.ts'

/** `workspace` is the directory that paths are relative to. */
export function githubAnnotations({ problems, errors, warnings, notChecked }: Report, workspace: string): string {
  const line = (level: string, title: string, message: string, source?: Problem['source']): string => {
    const place = source &&
      existsSync(source.file) && { file: relative(workspace, source.file).replaceAll(sep, '/'), line: source.line }
    const properties = Object.entries({ ...place, title }).map(
      ([key, value]) => `${key}=${String(value).replace(/[%\r\n:,]/g, encodeURIComponent)}`,
    )
    return `::${level} ${properties.join()}::${message.replace(/[%\r\n]/g, encodeURIComponent)}\n`
  }
  return [
    ...problems.map(({ object, cause, message, evidence, source }) =>
      line('error', `${object} (${cause})`, `${message}\n${evidence}`.trim(), source),
    ),
    ...errors.map((message) => line('error', 'wheelhouse check', message)),
    ...warnings.map(({ image, message, source }) => line('warning', image || 'wheelhouse check', message, source)),
    ...notChecked.map(({ object, title, source }) => line('notice', `${object} was not checked`, title, source)),
  ].join('')
}

/** Keeps text from a manifest or a log from being run as a command: `::name` at the start of a line, or `##[name]` anywhere. */
export function withoutCommands(text: string, isJson = false): string {
  return isJson
    ? text.replaceAll('##[', '##\\u005b')
    : text.replace(/^([^\S\n]*)::/gm, '$1: :').replaceAll('##[', '## [')
}
