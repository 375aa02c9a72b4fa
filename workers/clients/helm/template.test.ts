// Expected values are the output of `helm template` 4.2.0.
import { expect, it } from 'vitest'
import { fromUtf8 } from '../../apimachinery/utf8.ts'
import { shellMachine } from '../../os/shell/testing/shell-machine.ts'
import { helm } from './main.ts'

const chart = {
  'c/Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0\n',
  'c/values.yaml': 'one: 1\nmap: {k: v}\n',
  'c/templates/t.yaml': '# {{ toJson .Values }}',
}
const { machine, run } = shellMachine('debian', { helm })

/** The rendered comment, or the error. */
async function template(args: readonly string[], files: Readonly<Record<string, string>> = {}): Promise<string> {
  const fs = machine.disk.fs.chdir('/tmp')
  fs.mkdir('c/templates', { recursive: true })
  for (const [path, text] of Object.entries({ ...chart, ...files })) fs.writeFile(path, text)
  const { stdout, stderr, status } = await run(['helm', 'template', 'c', ...args], { fs })
  return (status === 0 ? stdout.replace(/^(.*\n){2}# /, '') : stderr.replace(/\n\nUse --debug.*/s, '')).trim()
}

it.each([
  [
    ['--set', 'a=1,b=1.5,c=true,d=TRUE,e=null,f=007,g=-3,h=1e3,i=0x10,j=+4,k=-0'],
    '{"a":1,"b":"1.5","c":true,"d":true,"e":null,"f":"007","g":-3,"h":"1e3","i":"0x10","j":4,"k":0,"map":{"k":"v"},"one":1}',
  ],
  [['--set', 'a=99999999999999999999'], '{"a":"99999999999999999999","map":{"k":"v"},"one":1}'],
  [['--set', 'a={}'], '{"a":[""],"map":{"k":"v"},"one":1}'],
  [['--set', 'a={x,1,null}'], '{"a":["x",1,null],"map":{"k":"v"},"one":1}'],
  [['--set', 'a=[]'], '{"a":"[]","map":{"k":"v"},"one":1}'],
  [['--set', 'a[2]=x'], '{"a":[null,null,"x"],"map":{"k":"v"},"one":1}'],
  [['--set', 'a[0][1]=x'], '{"a":[[null,"x"]],"map":{"k":"v"},"one":1}'],
  [['--set', 'a[0].b=1,a[0].c=2'], '{"a":[{"b":1,"c":2}],"map":{"k":"v"},"one":1}'],
  [['--set', 'a\\.b=x\\,y'], '{"a.b":"x,y","map":{"k":"v"},"one":1}'],
  [['--set', 'a=b=c'], '{"a":"b=c","map":{"k":"v"},"one":1}'],
  [['--set', 'a= b '], '{"a":" b ","map":{"k":"v"},"one":1}'],
  [['--set', 'a=1,'], '{"a":1,"map":{"k":"v"},"one":1}'],
  [['--set', 'a=,b=2'], '{"a":"","b":2,"map":{"k":"v"},"one":1}'],
  [['--set', 'map=null'], '{"one":1}'],
  [['--set', 'map.k=null'], '{"map":{},"one":1}'],
  [['--set', 'map=x'], '{"map":"x","one":1}'],
  [['--set', 'one.x=1'], '{"map":{"k":"v"},"one":{"x":1}}'],
  [
    ['--set', 'a=1,a.b=2'],
    'Error: failed parsing --set data: unable to parse key: interface conversion: interface {} is int64, not map[string]interface {}',
  ],
  [
    ['--set', 'a=1', '--set', 'a[0]=2'],
    'Error: failed parsing --set data: unable to parse key: interface conversion: interface {} is int64, not []interface {}',
  ],
  [['--set', 'a.b=1', '--set', 'a=2'], '{"a":2,"map":{"k":"v"},"one":1}'],
  [['--set', 'a'], 'Error: failed parsing --set data: key "a" has no value'],
  [['--set', 'a,b=1'], 'Error: failed parsing --set data: key "a" has no value (cannot end with ,)'],
  [['--set', '=1'], '{"map":{"k":"v"},"one":1}'],
  [['--set', 'a..b=1'], 'Error: failed parsing --set data: key map "a" has no value'],
  [
    ['--set', 'a[x]=1'],
    'Error: failed parsing --set data: error parsing index: strconv.Atoi: parsing "x": invalid syntax',
  ],
  [['--set', 'a[-1]=1'], 'Error: failed parsing --set data: negative -1 index not allowed'],
  [
    ['--set', 'a[70000]=1'],
    'Error: failed parsing --set data: index of 70000 is greater than maximum supported index of 65536',
  ],
  [['--set', 'a={x'], "Error: failed parsing --set data: list must terminate with '}'"],
  [
    ['--set-string', 'a=1,b=true,c=null,d={1,2}'],
    '{"a":"1","b":"true","c":"null","d":["1","2"],"map":{"k":"v"},"one":1}',
  ],
  [['--set-literal', 'a.b=x,y\\z={1}'], '{"a":{"b":"x,y\\\\z={1}"},"map":{"k":"v"},"one":1}'],
  [['--set-json', 'a={"b":[1,2]},c="x"'], '{"a":{"b":[1,2]},"c":"x","map":{"k":"v"},"one":1}'],
  [['--set-json', '{"map":{"n":1}}'], '{"map":{"k":"v","n":1},"one":1}'],
  [['--set-json', 'a='], '{"a":null,"map":{"k":"v"},"one":1}'],
  [['--set-json', 'a[1]=null'], '{"a":[null,null],"map":{"k":"v"},"one":1}'],
  [['--set-string', 'a=2', '--set', 'a=1', '--set-json', 'a=0'], '{"a":"2","map":{"k":"v"},"one":1}'],
])('the flags %j', async (args, expected) => {
  expect(await template(args)).toBe(expected)
})

it.each([
  ['a: yes\nb: off\nc: ~\nd: "yes"\n', '{"a":true,"b":false,"c":null,"d":"yes","map":{"k":"v"},"one":1}'],
  [
    'a: 010\nb: 0x1F\nc: 1_000\nd: 1e3\ne: 0o17\nf: 1.0\n',
    '{"a":8,"b":31,"c":1000,"d":1000,"e":15,"f":1,"map":{"k":"v"},"one":1}',
  ],
  ['a: 2001-01-01\nb: 12:30\n', '{"a":"2001-01-01","b":"12:30","map":{"k":"v"},"one":1}'],
  ['1: a\ntrue: b\ny: c\n', '{"1":"a","map":{"k":"v"},"one":1,"true":"c"}'],
  ['x: &x {a: 1}\nz: {<<: *x, b: 2}\n', '{"map":{"k":"v"},"one":1,"x":{"a":1},"z":{"a":1,"b":2}}'],
  ['a: 1\n---\na: 2\nb: 3\n', '{"a":2,"b":3,"map":{"k":"v"},"one":1}'],
  ['', '{"map":{"k":"v"},"one":1}'],
  ['# nothing\n', '{"map":{"k":"v"},"one":1}'],
  ['map:\n', '{"one":1}'],
  ['map: {}\n', '{"map":{"k":"v"},"one":1}'],
  ['map: {k: null, n: null}\n', '{"map":{"false":null},"one":1}'],
  ['map: [1]\n', '{"map":[1],"one":1}'],
  ['a: 1\na: 2\n', '{"a":2,"map":{"k":"v"},"one":1}'],
  ['a: |\n  x\n  y\nb: >-\n  x\n  y\n', '{"a":"x\\ny\\n","b":"x y","map":{"k":"v"},"one":1}'],
  ['a: 1\r\nb: |\r\n  x\r\n', '{"a":1,"b":"x\\n","map":{"k":"v"},"one":1}'],
  ['﻿a: 1\n', '{"a":1,"map":{"k":"v"},"one":1}'],
  [
    '- a\n',
    'Error: failed to parse v.yaml: cannot unmarshal yaml document: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal array into Go value of type map[string]interface {}',
  ],
  [
    'text\n',
    'Error: failed to parse v.yaml: cannot unmarshal yaml document: error unmarshaling JSON: while decoding JSON: json: cannot unmarshal string into Go value of type map[string]interface {}',
  ],
  [
    'a: [1\n',
    "Error: failed to parse v.yaml: cannot unmarshal yaml document: error converting YAML to JSON: yaml: line 1: did not find expected ',' or ']'",
  ],
  [
    'a: b: c\n',
    'Error: failed to parse v.yaml: cannot unmarshal yaml document: error converting YAML to JSON: yaml: mapping values are not allowed in this context',
  ],
  ['{"a": 1}', '{"a":1,"map":{"k":"v"},"one":1}'],
  ['a: 12345678901234567890\n', '{"a":12345678901234567000,"map":{"k":"v"},"one":1}'],
])('the values file %j', async (text, expected) => {
  expect(await template(['-f', 'v.yaml'], { 'v.yaml': text })).toBe(expected)
})

const utf16 = (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')
const halfCharacter = 'yaml: incomplete UTF-16 character'

// Unlike Helm's, our errors go on to say how to repair the file.
it.each([
  ['v.yaml', 'UTF-16LE', utf16('a: 한글\r\n'), `${halfCharacter}. Helm cannot read values in UTF-16`],
  ['c/values.yaml', 'UTF-16LE', utf16('a: 한글\r\n'), halfCharacter],
  ['v.yaml', 'UTF-16BE', utf16('a: 한글\r\n').swap16(), '{"a":"한글","map":{"k":"v"},"one":1}'],
  ['v.yaml', 'UTF-16BE without a last newline', utf16('a: b').swap16(), halfCharacter],
  ['v.yaml', 'CP949', Buffer.from('613a20b4dcb0e80a', 'hex'), 'yaml: invalid leading UTF-8 octet'],
  ['c/Chart.yaml', 'UTF-16LE', utf16(chart['c/Chart.yaml']), '{"map":{"k":"v"},"one":1}'],
  ['c/Chart.yaml', 'UTF-16BE', utf16(chart['c/Chart.yaml']).swap16(), '{"map":{"k":"v"},"one":1}'],
  ['c/templates/t.yaml', 'UTF-16LE', utf16('a: {{ .Values.one }}'), 'cannot render a template in UTF-16'],
])('%s in %s', async (path, _, bytes, expected) => {
  expect(await template(['-f', 'v.yaml'], { 'v.yaml': '', [path]: fromUtf8(bytes) })).toContain(expected)
})

it.each([
  [
    '{{ "a b" | nospace }} {{ repeat 2 "ab" }} {{ untitle "A B" }} {{ "a" | indent 2 | quote }} {{ "a\\nb" | nindent 1 | quote }}',
    'ab abab a b "  a" "\\n a\\n b"',
  ],
  [
    '{{ trimPrefix "a" "aab" }} {{ trimSuffix "b" "abb" }} {{ replace "a" "b" "aa" }} {{ contains "b" "abc" }} {{ hasPrefix "a" "ab" }} {{ plural "a" "b" 2 }}',
    'ab ab bb true true b',
  ],
  ['{{ "한글abc" | upper }} {{ len "한글" }} {{ trunc 3 "한글" }} {{ substr 0 3 "한글" }}', '한글ABC 6 한 한'],
  [
    '{{ int "3.7" }} {{ int 3.7 }} {{ int64 "0x10" }} {{ float64 "1e2" }} {{ atoi "x" }} {{ toDecimal "0644" }} {{ int true }}',
    '0 3 16 100 0 420 1',
  ],
  [
    '{{ until 3 }} {{ untilStep 5 0 -2 }} {{ seq 3 }} {{ seq 0 2 5 }} {{ seq 2 -1 }}',
    '[0 1 2] [5 3 1] 1 2 3 0 2 4 2 1 0 -1',
  ],
  [
    '{{ ceil 1.2 }} {{ floor -1.2 }} {{ add1 1 }} {{ sub 1 3 }} {{ mul 2 3 4 }} {{ min 2 1 }} {{ maxf 1.5 2 }} {{ div -7 2 }} {{ mod -7 2 }}',
    '2 -2 2 -2 24 1 2 -3 -1',
  ],
  [
    '{{ div 1 0 }}',
    'Error: template: c/templates/t.yaml:1:5: executing "c/templates/t.yaml" at <div 1 0>: error calling div: runtime error: integer divide by zero',
  ],
  [
    '{{ default 1 0 }} {{ default 1 false }} {{ default 1 (list) }} {{ empty (dict) }} {{ coalesce "" 0 "x" }} {{ all 1 0 }} {{ any 0 1 }}',
    '1 1 1 true x false true',
  ],
  [
    '{{ first (list) }}|{{ last (list 1 2) }} {{ rest (list 1 2) }} {{ initial (list 1 2) }} {{ reverse (list 1 2) }} {{ compact (list 1 "" 0) }}',
    '|2 [2] [1] [2 1] [1]',
  ],
  [
    '{{ append (list 1) 2 }} {{ prepend (list 1) 2 }} {{ slice (list 1 2 3) 1 }} {{ chunk 2 (list 1 2 3) }} {{ sortAlpha (list "b" 10 9) }} {{ toStrings (list 1 nil) }}',
    '[1 2] [2 1] [2 3] [[1 2] [3]] [10 9 b] [1]',
  ],
  [
    '{{ index (list 1) 3 }}',
    'Error: template: c/templates/t.yaml:1:5: executing "c/templates/t.yaml" at <index (list 1) 3>: error calling index: index out of range: 3',
  ],
  [
    '{{ first "a" }}',
    'Error: template: c/templates/t.yaml:1:5: executing "c/templates/t.yaml" at <first "a">: error calling first: Cannot find first on type string',
  ],
  [
    '{{ keys (dict "a" 1) }} {{ values (dict "a" 1) }} {{ hasKey .Values "one" }} {{ pluck "a" (dict "a" 1) (dict) }} {{ set (dict) "a" 1 }} {{ unset (dict "a" 1) "a" }} {{ dict "a" }}',
    '[a] [1] true [1] map[a:1] map[] map[a:]',
  ],
  [
    '{{ deepEqual (list 1) (list 1) }} {{ kindIs "float64" .Values.one }} {{ typeIs "string" "a" }} {{ kindOf nil }} {{ typeOf (list) }} {{ typeOf 1 }} {{ typeOf (dict) }}',
    'true true true invalid []interface {} int map[string]interface {}',
  ],
  [
    '{{ printf "%s-%d-%v-%q-%5.2f-%03d" "a" 1 true "b" 1.5 7 }} {{ printf "%d" .Values.one }} {{ printf "%s" 1 }} {{ printf "%s" }}',
    'a-1-true-"b"- 1.50-007 %!d(float64=1) %!s(int=1) %!s(MISSING)',
  ],
  [
    '{{ print 1 2 "a" "b" 3 }} {{ html "<a&>" }} {{ urlquery "a b&c" }} {{ js "a\'b" }}',
    "1 2ab3 &lt;a&amp;&gt; a+b%26c a\\'b",
  ],
  [
    '{{ toYaml (list "yes" "1.0" "" "a: b" "null" "~" 1.5 "0644" "a #b") | quote }}',
    '"- \\"yes\\"\\n- \\"1.0\\"\\n- \\"\\"\\n- \'a: b\'\\n- \\"null\\"\\n- \\"~\\"\\n- 1.5\\n- \\"0644\\"\\n- \'a #b\'"',
  ],
  [
    '{{ toPrettyJson (dict "a" (list 1) "b" (dict)) | quote }} {{ toYaml nil }} {{ toJson nil }}',
    '"{\\n  \\"a\\": [\\n    1\\n  ],\\n  \\"b\\": {}\\n}" null null',
  ],
  [
    '{{ sha1sum "a" | trunc 8 }} {{ sha512sum "a" | trunc 8 }} {{ b64dec "!" }}',
    '86f7e437 1f40fc92 illegal base64 data at input byte 0',
  ],
  [
    '{{ (semver "1.2.3-a+b").Prerelease }} {{ (semver "v1.2").Patch }} {{ semverCompare "~1.2" "1.3.0" }} {{ semverCompare "1.x || >3" "1.9.0" }} {{ semverCompare "1 - 2" "2.5.0" }}',
    'a 0 false true true',
  ],
  [
    '{{ semverCompare "x y" "1" }}',
    'Error: template: c/templates/t.yaml:1:5: executing "c/templates/t.yaml" at <semverCompare "x y" "1">: error calling semverCompare: improper constraint: "x y"',
  ],
  [
    '{{ regexFind "[a-z]+" "1ab2" }} {{ regexReplaceAllLiteral "a" "aa" "$1" }} {{ regexQuoteMeta "a.b" }} {{ regexMatch "(" "a" }}',
    'ab $1$1 a\\.b false',
  ],
  [
    '{{ mustRegexMatch "(" "a" }}',
    'Error: template: c/templates/t.yaml:1:5: executing "c/templates/t.yaml" at <mustRegexMatch "(" "a">: error calling mustRegexMatch: error parsing regexp: missing closing ): `(`',
  ],
  [
    '{{ dateInZone "2006-01-02T15:04:05Z07:00" 0 "UTC" }} {{ isAbs "/a" }} {{ osBase "a/b" }}',
    '1970-01-01T00:00:00Z true b',
  ],
  [
    '{{ range $k, $v := dict "b" 1 "a" 2 }}{{ $k }}{{ $v }}{{ end }} {{ range list }}x{{ else }}none{{ end }} {{ with 0 }}x{{ else with 1 }}y{{ end }} {{ range 3 }}{{ if eq . 1 }}{{ continue }}{{ end }}{{ . }}{{ end }}',
    'a2b1 none y 02',
  ],
  [
    '{{ and 1 0 (fail "x") }} {{ or 0 "a" }} {{ not 0 }} {{ lt 1 2 }} {{ eq "a" "b" "a" }} {{ ge 1.5 1.5 }}',
    '0 a true true true true',
  ],
  ['{{ fail "stop" }}', 'Error: execution error at (c/templates/t.yaml:1:5): stop'],
  [
    '{{ lt 1 1.5 }}',
    'Error: template: c/templates/t.yaml:1:5: executing "c/templates/t.yaml" at <lt 1 1.5>: error calling lt: incompatible types for comparison: int and float64',
  ],
  ['{{ env "HOME" }}', 'Error: parse error at (c/templates/t.yaml:1): function "env" not defined'],
])('the functions of %s', async (text, expected) => {
  expect(await template([], { 'c/templates/t.yaml': `# ${text}` })).toBe(expected)
})
