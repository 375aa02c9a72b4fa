// Semantic versions and constraints. Like github.com/Masterminds/semver, whose prerelease rules differ from npm's.

export type Version = {
  readonly numbers: readonly [major: number, minor: number, patch: number]
  readonly prerelease: string
  readonly metadata: string
}

const suffix = String.raw`(?:-([\da-zA-Z-]+(?:\.[\da-zA-Z-]+)*))?(?:\+([\da-zA-Z-]+(?:\.[\da-zA-Z-]+)*))?`
const versionPattern = new RegExp(String.raw`^v?(\d+)(?:\.(\d+))?(?:\.(\d+))?${suffix}$`)
const termPattern = new RegExp(
  String.raw`^(!=|>=|=>|<=|=<|~>|[=><~^]|)v?(\d+|[xX*])(?:\.(\d+|[xX*]))?(?:\.(\d+|[xX*]))?${suffix}$`,
)

export function parseVersion(text: string): Version | undefined {
  const [, major, minor = '0', patch = '0', prerelease = '', metadata = ''] = versionPattern.exec(text) ?? []
  if (major === undefined) return undefined
  return { numbers: [Number(major), Number(minor), Number(patch)], prerelease, metadata }
}

export function compareVersions(a: Version, b: Version): number {
  const order = compareNumbers(a, b, 3)
  if (order !== 0 || a.prerelease === b.prerelease) return order
  if (a.prerelease === '' || b.prerelease === '') return a.prerelease === '' ? 1 : -1
  const [left, right] = [a.prerelease.split('.'), b.prerelease.split('.')]
  for (const [index, x] of left.entries()) {
    const y = right[index]
    if (y === undefined) return 1
    if (x === y) continue
    const [xIsNumber, yIsNumber] = [/^\d+$/.test(x), /^\d+$/.test(y)]
    if (xIsNumber !== yIsNumber) return xIsNumber ? -1 : 1
    return (xIsNumber ? Number(x) < Number(y) : x < y) ? -1 : 1
  }
  return -1
}

function compareNumbers(a: Version, b: Version, count: number): number {
  return Math.sign(
    a.numbers
      .slice(0, count)
      .map((one, index) => one - (b.numbers[index] ?? 0))
      .find((one) => one !== 0) ?? 0,
  )
}

/** `given` counts the numbers before the first wildcard or omission. */
type Term = { readonly operator: string; readonly version: Version; readonly given: number }

/** Undefined if the text is not a constraint such as `>=1.2, <2 || ^3.x`. */
export function parseConstraint(text: string): ((version: Version) => boolean) | undefined {
  const alternatives = text.split('||').map((part) =>
    part
      .replace(/(\S+)\s+-\s+(\S+)/g, '>=$1 <=$2')
      .replace(/([=><~^])\s+/g, '$1')
      .trim()
      .split(/[\s,]+/)
      .map(parseTerm),
  )
  if (!alternatives.every((terms): terms is Term[] => !terms.includes(undefined))) return undefined
  return (version) =>
    alternatives.some(
      (terms) =>
        // A prerelease matches only constraints that name one, hence the usual `>=1.19-0`.
        (version.prerelease === '' || terms.some((term) => term.version.prerelease !== '')) &&
        terms.every((term) => matches(term, version)),
    )
}

function parseTerm(text: string): Term | undefined {
  const [, operator, major = '', minor = '', patch = '', prerelease = ''] = termPattern.exec(text) ?? []
  if (operator === undefined) return undefined
  const parts = [major, minor, patch]
  const given = [...parts, ''].findIndex((part) => !/^\d/.test(part))
  const [x = 0, y = 0, z = 0] = parts.slice(0, given).map(Number)
  return { operator, given, version: { numbers: [x, y, z], prerelease, metadata: '' } }
}

function matches({ operator, version: bound, given }: Term, version: Version): boolean {
  const exact = compareVersions(version, bound)
  const order = given === 3 ? exact : compareNumbers(version, bound, given)
  switch (operator) {
    case '!=':
      return order !== 0
    case '>':
      return order > 0
    case '<':
      return exact < 0
    case '>=':
    case '=>':
      return exact >= 0
    case '<=':
    case '=<':
      return order <= 0
    case '~':
    case '~>':
      return exact >= 0 && compareNumbers(version, bound, Math.min(given, 2)) === 0
    case '^':
      return (
        exact >= 0 && compareNumbers(version, bound, Math.min(given, bound.numbers.findIndex(Boolean) + 1 || 3)) === 0
      )
    default:
      return exact >= 0 && order === 0
  }
}

/** False if either text is invalid. */
export function satisfies(version: string, constraint: string): boolean {
  const parsed = parseVersion(version)
  return parsed !== undefined && (parseConstraint(constraint)?.(parsed) ?? false)
}
