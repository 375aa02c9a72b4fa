// Fuzzes the parsers of the tools. Any program gives a result or an error message: it never panics and never hangs.
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { parse } from 'yaml'
import { parsePlainYaml } from '../../apimachinery/plain-yaml.ts'
import { caseCount } from '../../simulation/testing/soak.ts'
import { sandbox } from './testing/sandbox.ts'

const settings = { seed: 17, numRuns: caseCount({ normal: 400, soak: 20_000 }), endOnFailure: true }

/** Valid programs with a few pieces removed, replaced or inserted. */
function mutants(programs: readonly string[], words: string): fc.Arbitrary<string> {
  const piecesOf = (text: string): string[] => text.match(/\w+|./gsu) ?? []
  const piece = fc.constantFrom('', '\n', '\udcff', '__proto__', ...words.split(' '), ...programs.flatMap(piecesOf))
  const edits = fc.array(fc.tuple(fc.nat(), fc.nat(2), piece), { minLength: 1, maxLength: 3 })
  return fc
    .tuple(fc.constantFrom(...programs), edits)
    .map(([program, changes]) =>
      changes
        .reduce(
          (pieces, [at, removed, text]) => pieces.toSpliced(at % (pieces.length + 1), removed, text),
          piecesOf(program),
        )
        .join(''),
    )
}

const lines = 'a 1\nb:2 x\n\n3 c'
const json = '{"a":[1,{"b":"x"},null],"c":"é 1","d":{"e":true}}'
const yaml = '# top\na: &x\n  - 1\n  - b: "x" # note\n  -\nc: |\n  text\nd: {e: true, f: *x}\n---\n- 1\n'

const languages: readonly (readonly [
  argv: readonly string[],
  input: string,
  programs: readonly string[],
  words: string,
])[] = [
  [
    ['awk', '--'],
    lines,
    [
      'function f(n, a) { a[n] = 1; return n < 2 ? n : f(n - 1) } { s += f($2) } END { printf "%5.2f %s %c\\n", s, NR, 65 }',
      '/a/,/b/ { n = split($0, p, /[: ]/); for (k in p) if (k in p) delete p[k]; else next; $3 = substr($1, 2, n); print }',
      'BEGIN { getline x; gsub(/x*/, "&", x); print gensub(/(a)/, "\\\\1", "g", x), length(x), match(x, /1/) ^ -1 % 2; exit }',
    ],
    'NF NR RS FS CONVFMT break return nextfile 1e308 -1 %* sprintf strftime close',
  ],
  [
    ['sed', '-E', '--'],
    lines,
    [
      '1,/b/{s/(a|b)+ ?([[:digit:]]{1,2})/\\U\\2&/2g;y/ab/ba/;h}',
      '$!N;/x$/!P;x;G;2~2=;0,+1l;a\\\n text',
      ':a;s/^.//;ta;3q5;c x',
    ],
    'D n z F w r I \\x41 \\9 999999999',
  ],
  [
    ['grep', '-oP', '--'],
    lines,
    ['(?<=a )\\d+?|(?i:B)\\K:(?!3)', '^(?<n>[^\\s:]{1,3})(?>.*)\\1?\\Q.\\E$'],
    '(?s) ++ {0} \\b',
  ],
  [
    ['jq', '--'],
    json,
    [
      '.a[1:] | map(select(. != null) | .b? // "y") | join(",") | test("x"; "g")',
      'def f($x; g): $x + g; reduce .a[] as {b: $v} (0; f(1; .)) | "\\(.) \\([1] | @csv)" | try error catch .',
      '.d |= with_entries(.value = -1) | del(.a[0]) | setpath(["z", 2]; [paths] | length) | to_entries | sort_by(.key)',
      'if .c | ltrimstr("é") then {(.c): [limit(2; range(0; 9; 2))], "k": .a[-1]} else .. end | getpath(["k"]) | tojson',
    ],
    'nan infinite 1e308 implode todate @uri @base64d delpaths splits ascii flatten tostream input $ENV * % =',
  ],
  [
    ['yq', '--'],
    yaml,
    [
      '(.a[] | select(.b == "x*") | .b) = strenv(PATH) | del(.a[0], .c) | .z[1].y += [1]',
      '. as $d ireduce ({}; . *+ $d) | with(.d; .e |= not) | to_entries | map(.key) | sort | join(",")',
      '.. style="flow" | {"k": .d.f[1:], "s": "\\(.c | sub("t", "$1"))"} | explode(.) | to_json(0) | from_yaml // 1',
    ],
    'parent path keys flatten @base64d to_yaml 1e308 -1 pick omit unique split_doc ... tag= / %',
  ],
  [['expr', '--'], '', ['( 1 + 2 ) * 3 % 0', 'substr abc 1 length x : \\(a\\)'], 'match index'],
]

it.each(languages)('%j survives any program', async (argv, input, programs, words) => {
  const { exec } = await sandbox()
  const property = fc.asyncProperty(mutants(programs, words), async (program) => {
    const { code } = await exec([...argv, ...(argv[0] === 'expr' ? program.split(' ') : [program])], input)
    expect(code).toBeLessThan(256)
  })
  await fc.assert(property, settings)
})

const inputs: readonly (readonly [argv: readonly string[], samples: readonly string[]])[] = [
  [['yq', '.'], [yaml]],
  [['yq', '-o', 'json', '.'], [yaml]],
  [['jq', '.'], [`${json} [1] "x"`]],
  [['bc'], ['scale=5; x=sqrt(2)^-3 % 1.5; if (x > 0 && !x) print "a", x else x/0\nobase=16; -255']],
]

it.each(inputs)('%j gives a result or an error for any input', async (argv, samples) => {
  const { exec } = await sandbox()
  const property = fc.asyncProperty(mutants(samples, '? !!int !x <<: *y &x 99999999 \t'), async (input) => {
    const { code, err } = await exec(argv, input)
    expect(code === 0 || err !== '').toBe(true)
  })
  await fc.assert(property, settings)
})

it('the fast YAML reader agrees with the library on whatever it accepts', () => {
  const sample = 'a:\n  - b: 1\n    c: "x y"\n  - \'z\'\nd: true # note\ne:\n  f: []\n  g: 1.5\nh:\n- i\n'
  const property = fc.property(mutants([sample], '~ null {} - : # 0x1 |'), (text) => {
    const plain = parsePlainYaml(text)
    if (plain) expect(plain.value).toEqual(parse(text, { uniqueKeys: false, logLevel: 'error' }))
  })
  fc.assert(property, { ...settings, numRuns: settings.numRuns * 10 })
})
