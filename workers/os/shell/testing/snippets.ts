// The scripts of the differential test: those in snippets/, and generated ones.
import { readdirSync, readFileSync } from 'node:fs'
import { hashText, hex8, Random } from '#workers/simulation/random.ts'

export type Suite = {
  readonly name: string
  readonly shell: 'bash' | 'dash' | 'ash'
  readonly scripts: readonly string[]
}

/** One line of a recording: what the real shell did with a script. */
export type Recorded = readonly [scriptHash: string, stdout: string, stderr: string, status: number]

const directory = new URL('snippets/', import.meta.url)

export function recordingUrl({ name }: Suite): URL {
  return new URL(`recorded/${name}.jsonl`, import.meta.url)
}

export function scriptHash(script: string): string {
  return hex8(hashText(script))
}

/** A snippet is one line, with the indented lines after it. `posix.txt` runs in dash and in ash. */
export function suites(): Suite[] {
  const written = readdirSync(directory).flatMap((file): Suite[] => {
    const name = file.replace('.txt', '')
    const scripts = readFileSync(new URL(file, directory), 'utf8')
      .split(/\n(?! {2})/)
      .filter((snippet) => snippet !== '')
      .map((snippet) => `${snippet.replaceAll('\n  ', '\n')}\n`)
    if (name === 'posix') return (['dash', 'ash'] as const).map((shell) => ({ name: `posix-${shell}`, shell, scripts }))
    return [{ name, shell: name === 'dash' || name === 'ash' ? name : 'bash', scripts }]
  })
  return [...written, { name: 'generated', shell: 'bash', scripts: generateScripts(1, 150) }]
}

const variables = String.raw`show() { printf '%s:' $#; printf '<%s>' "$@"; echo; }
touch f1 f2; e= s=' a  b ' c=x:y::z g='f*' q="it's \"q\"" a=(1 '2 3' '' 'f?') n=()`

/**
 * Scripts that each print the fields of eight random words. A word has lists of one kind only: after a "$@", bash also
 * splits "${a[*]:1}" in the same word, which this shell does not imitate.
 */
export function generateScripts(seed: number, count: number): string[] {
  const random = new Random(seed, 'words')
  const pick = (choices: readonly string[]): string => choices[random.below(choices.length)] ?? ''
  let list = '@'
  const several = (make: () => string): string => Array.from({ length: 1 + random.below(3) }, make).join('')
  const expansion = (depth: number, isQuoted: boolean): string => {
    const name = pick(['e', 's', 'c', 'g', 'q', 'u', '1', 'a[1]', list, `a[${list}]`, `a[${list}]`, `n[${list}]`])
    const operand = () => (depth > 1 ? 'w' : several(() => (isQuoted ? inQuotes(depth + 1) : part(depth + 1))))
    const pattern = () => pick(['?', '*', '" "', '*:', ':*', '[a-z]', "'*'", '$g', '"$g"', '\\ ', '?*'])
    const forms = [
      () => `\${${name}}`,
      () => `\${${name}}`,
      () => `\${${name}${pick(['-', ':-', '+', ':+'])}${operand()}}`,
      () => `\${${name}${pick(['#', '##', '%', '%%'])}${pattern()}}`,
      () => `\${${name}${pick(['/', '//'])}${pattern()}/${pick(['', '_', '"& "', '&&', '$c'])}}`,
      () => `\${${name}:${pick(['1', '1:2', ' -1', '0:1'])}}`,
      () => `\${#${name}}`,
      () => `\${${name}${pick(['^^', '@Q'])}}`,
      () => `$(echo ${pick(['"$s"', '$s', 'a:b', "''"])})`,
      () => `$((1 + \${#c}))`,
    ]
    return forms[random.below(forms.length)]?.() ?? ''
  }
  const inQuotes = (depth: number): string =>
    random.chance(0.6) ? expansion(depth, true) : pick(['x', ' ', '*', '\\$', '\\"', '\\\\', '\\n', ':', '~'])
  const part = (depth: number): string => {
    if (random.chance(0.35)) return expansion(depth, false)
    if (random.chance(0.5)) return `"${several(() => inQuotes(depth))}"`
    return pick([
      'x',
      "''",
      '""',
      "'a b'",
      "'$s'",
      '\\ ',
      '\\*',
      'f*',
      'f[12]',
      ':',
      "$'\\t'",
      ...(depth === 0 ? ['{p,q}'] : []),
    ])
  }
  return Array.from({ length: count }, () => {
    const setup = `set -- ${pick(['', "'p q' '' r", 'one'])}; ${pick([':', ':', 'IFS=:', "IFS=' :'"])}`
    const lines = Array.from({ length: 8 }, () => {
      list = pick(['@', '*'])
      return `show ${several(() => part(0))}\n`
    })
    return `${variables}\n${setup}\n${lines.join('')}`
  })
}
