// OpenSSL's configuration files, as far as they describe a subject and extensions.
import { notSupported } from '#workers/apimachinery/not-supported.ts'
import { Failure } from '../../admin/command.ts'

type Entry = readonly [key: string, value: string]

/** By section; the lines before the first heading are in `default`. */
export type OpensslConfig = ReadonlyMap<string, readonly Entry[]>

export function parseConfig(text: string): OpensslConfig {
  let entries: Entry[] = []
  const sections = new Map([['default', entries]])
  for (const [index, whole] of text.split('\n').entries()) {
    const line = whole.replace(/#.*/, '').trim()
    const heading = /^\[(.*)\]$/.exec(line)?.[1]?.trim()
    const equals = line.indexOf('=')
    if (heading !== undefined) {
      entries = sections.get(heading) ?? []
      sections.set(heading, entries)
    } else if (/^\.|\$/.test(line)) throw new Failure(notSupported(`'${line}': a variable or directive`))
    else if (equals > 0)
      entries.push([
        line.slice(0, equals).trim(),
        line
          .slice(equals + 1)
          .trim()
          .replace(/^"(.*)"$/, '$1'),
      ])
    else if (line !== '') throw new Failure(`Error on line ${index + 1} of config file: missing equal sign`)
  }
  return sections
}

export function requestSetting(config: OpensslConfig, key: string): string | undefined {
  return config.get('req')?.findLast(([name]) => name === key)?.[1]
}

/** In the form of `-subj`. Undefined if OpenSSL would prompt for it. */
export function configuredSubject(config: OpensslConfig): string | undefined {
  if (requestSetting(config, 'prompt') !== 'no') return undefined
  return config
    .get(requestSetting(config, 'distinguished_name') ?? '')
    ?.map(([key, value]) => `/${key.replace(/^\d+\./, '')}=${value.replace(/[/\\]/g, '\\$&')}`)
    .join('')
}

/** In the form of `-addext`, with each `@section` expanded. */
export function extensionLines(config: OpensslConfig, section: string | undefined): string[] {
  if (section === undefined) return []
  const entriesOf = (name: string): readonly Entry[] => {
    const entries = config.get(name)
    if (!entries) throw new Failure(`Error checking extension section ${name}`)
    return entries
  }
  const expand = (_: string, name: string): string =>
    entriesOf(name)
      .map(([type, value]) => `${type.replace(/\..*/, '')}:${value}`)
      .join()
  return entriesOf(section).map(([key, value]) => `${key}=${value.replace(/@(\w+)/g, expand)}`)
}
