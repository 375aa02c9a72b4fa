/** The values of a URL pattern's placeholders, and the whole `url`. */
export type Parameters = Readonly<Record<string, string>> & { readonly version: string }

export type Download = {
  /**
   * The URL without its scheme and query. `{version}` matches `1.2.3` or `1.2.3-rc.1`, `{name}` any text without a slash,
   * `{name*}` any text and `(a|b)` either. A name that occurs twice must match the same text.
   */
  readonly url: string
  /** The version behind GitHub's `releases/latest/download/` and behind a branch name, and the default of `version`. */
  readonly latest?: string
  /** Undefined: not found. `await import(…)` keeps a large file out of the catalog's own chunk. */
  readonly body: (parameters: Parameters, query: string) => string | undefined | Promise<string | undefined>
}

const versionPattern = String.raw`\d+\.\d+\.\d+(?:-(?:alpha|beta|rc)\.?\d*)?`

function compile(pattern: string): RegExp {
  const seen = new Set<string>()
  const source = pattern.replace(/\{(\w+)(\*?)\}|[.+?*$^[\]\\]|\(/g, (text, name?: string, star?: string) => {
    if (name === undefined) return text === '(' ? '(?:' : `\\${text}`
    if (seen.has(name)) return `\\k<${name}>`
    seen.add(name)
    return `(?<${name}>${name === 'version' ? versionPattern : star ? '.*' : '[^/]+'})`
  })
  return new RegExp(`^${source}$`, 'i')
}

/** `url` has no scheme and no query. */
export function matchDownload({ url: pattern, latest }: Download, url: string): Parameters | undefined {
  const candidates = [url]
  if (latest !== undefined && url.includes('/releases/latest/download/'))
    for (const tag of [`v${latest}`, latest]) candidates.push(url.replace('/latest/download/', `/download/${tag}/`))
  const expression = compile(pattern)
  const match = candidates.map((one) => expression.exec(one)).find((one) => one !== null)
  if (!match) return undefined
  const tagged = new RegExp(versionPattern).exec(match.groups?.['ref'] ?? '')?.[0]
  const version = match.groups?.['version'] ?? tagged ?? latest ?? ''
  return latest && !mayBeReleased(version, latest) ? undefined : { ...match.groups, url, version }
}

/** The catalog has no release history, so this excludes only a version far beyond `latest`, or beyond any project's older lines. */
function mayBeReleased(version: string, latest: string): boolean {
  const [major = 0, minor = 0, patch = 0] = version.split(/\D/).map(Number)
  const [lastMajor = 0, lastMinor = 0, lastPatch = 0] = latest.split('.').map(Number)
  const maxMinor = major === lastMajor ? lastMinor + 8 : major < lastMajor ? 30 : 2
  return major <= lastMajor + 1 && minor <= maxMinor && patch <= Math.max(lastPatch + 10, 40)
}

/** The host names that a pattern stands for. */
export function hostPattern({ url }: Download): RegExp {
  return compile(url.replace(/\/.*/, ''))
}
