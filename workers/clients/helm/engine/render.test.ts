// Expected values are the output of `helm template` 4.2.0.
import { expect, it } from 'vitest'
import { matchesBcrypt } from '#workers/lib/bcrypt.ts'
import { chartOf } from '../chart/chart.ts'
import { coalesceValues, resolveDependencies } from '../chart/dependencies.ts'
import { setValues } from '../chart/set-values.ts'
import { defaultApiVersions } from './built-in-objects.ts'
import { renderChart } from './render.ts'

function render(files: Readonly<Record<string, string>>, assignments = ''): Map<string, string> {
  const given = {}
  setValues(given, assignments, 'typed')
  const chart = resolveDependencies(chartOf(new Map(Object.entries(files))), given)
  return renderChart(chart, coalesceValues(chart, given), {
    release: { name: 'release-name', namespace: 'default', revision: 1, isUpgrade: false },
    capabilities: { kubeVersion: 'v1.36.0', apiVersions: defaultApiVersions },
    nowMs: 0,
    seed: 'test',
  })
}

const files = {
  'Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0\n',
  'values.yaml': 'one: 1\nbig: 1000000\nlist: [1, a]\nmap: {k: v}\n',
  'files/a.txt': 'x\ny\n',
}

function evaluate(template: string, assignments = ''): string | undefined {
  return render({ ...files, 'templates/t.yaml': `# ${template}` }, assignments)
    .get('c/templates/t.yaml')
    ?.slice(2)
}

it.each([
  [
    '{{ .Values.big }} {{ .Values.one }} {{ .Values.big | int }} {{ typeOf .Values.one }} {{ kindOf .Values.map }} {{ .Values.big | toYaml }}',
    '1e+06 1 1000000 float64 map 1000000',
  ],
  [
    '{{ .Values.nope }}|{{ .Values.nope | quote }}|{{ .Values.nope | default "d" }}|{{ (.Values.nope).a }}|{{ toString .Values.nope }}',
    '||d||<nil>',
  ],
  [
    '{{ "a.b-c" | trunc 3 }} {{ "abc" | trunc -2 }} {{ substr 1 3 "abcd" }} {{ abbrev 5 "hello world" }} {{ trimAll "-" "--a-b-" }} {{ initials "a bc d" }}',
    'a.b bc bc he... a-b abd',
  ],
  [
    '{{ snakecase "fooBarHTTPServer" }} {{ kebabcase "FirstName" }} {{ camelcase "http_server" }} {{ title "a b-c" }} {{ swapcase "aB" }} {{ wrapWith 5 "/" "aa bb cc dd" }}',
    'foo_bar_http_server first-name HttpServer A B-C Ab aa bb/cc dd',
  ],
  [
    '{{ quote "a\\"b" 1 }} {{ squote 1.5 }} {{ cat "a" 1 nil }} {{ join "," .Values.list }} {{ splitList "," "a,b" }} {{ (split "," "a,b")._1 }} {{ splitn "," 2 "a,b,c" }}',
    '"a\\"b" "1" \'1.5\' a 1 1,a [a b] b map[_0:a _1:b,c]',
  ],
  [
    '{{ regexReplaceAll "a(x*)b" "-ab-axxb-" "$1.W" }} {{ regexFindAll "[2,4,6,8]" "123456789" 2 }} {{ regexSplit "z+" "pizza" -1 }} {{ regexMatch "^a" "ab" }} {{ regexReplaceAll "x*" "abc" "-" }}',
    '-.W-xx.W- [2 4] [pi a] true -a-b-c-',
  ],
  [
    '{{ base "a/b.c" }} {{ dir "a/b/c" }} {{ ext "a.tar.gz" }} {{ clean "a/../b//c" }} {{ urlParse "https://u@h:8/p?q=1#f" | toJson }} {{ urlJoin (dict "scheme" "http" "host" "h" "path" "p") }}',
    'b.c a/b .gz b/c {"fragment":"f","host":"h:8","hostname":"h","opaque":"","path":"/p","query":"q=1","scheme":"https","userinfo":"u"} http://h/p',
  ],
  [
    '{{ add 1 "2" .Values.one }} {{ div 7 2 }} {{ mod 7 2 }} {{ max 1 3 }} {{ addf 0.1 0.2 }} {{ divf 1 4 }} {{ round 1.255 1 }} {{ ceil 1.2 }} {{ int "08" }} {{ atoi "x" }} {{ until 3 }} {{ seq 3 1 }} {{ seq 0 2 5 }}',
    '4 3 1 3 0.3 0.25 1.3 2 0 0 [0 1 2] 3 2 1 0 2 4',
  ],
  [
    '{{ merge (dict "a" 1 "b" false "m" (dict "x" 1)) (dict "a" 2 "b" true "c" 3 "m" (dict "x" 2 "y" 3)) | toJson }}',
    '{"a":1,"b":true,"c":3,"m":{"x":1,"y":3}}',
  ],
  [
    '{{ mergeOverwrite (dict "a" 1 "b" true "l" (list 1) "m" (dict "x" 1)) (dict "a" 0 "b" false "l" (list) "m" (dict "y" 3)) | toJson }}',
    '{"a":0,"b":false,"l":[],"m":{"x":1,"y":3}}',
  ],
  [
    '{{ dig "map" "k" "d" (.Values | merge dict) }} {{ pick .Values "one" | toJson }} {{ omit .Values.map "k" | toJson }} {{ get .Values "nope" | quote }} {{ pluck "k" .Values.map }} {{ hasKey .Values.map "k" }}',
    'v {"one":1} {} "" [v] true',
  ],
  [
    '{{ has 1 .Values.list }} {{ has 1.0 .Values.list }} {{ uniq (list 1 1 2) }} {{ without (list 1 2) 1 }} {{ concat (list 1) (list 2) }} {{ slice (list 1 2 3) 1 }} {{ chunk 2 (list 1 2 3) }} {{ compact (list "" "a") }}',
    'false true [1 2] [2] [1 2] [2 3] [[1 2] [3]] [a]',
  ],
  [
    '{{ semverCompare ">=1.19-0" "v1.36.2-eks" }} {{ semverCompare ">=1.19" "v1.36.2-eks" }} {{ semverCompare "^0.2.3" "0.3.0" }} {{ semverCompare "~1.2" "1.2.9" }} {{ semverCompare "1.x || >3" "3.1.0" }} {{ semverCompare "1.2 - 1.4" "1.4.5" }} {{ (semver "v1.2.3-a").Minor }}',
    'true false false true false true 2',
  ],
  [
    '{{ b64enc "é" }} {{ b64dec "aGk=" }} {{ sha256sum "a" | trunc 8 }} {{ adler32sum "abc" }} {{ toJson "<a>" }} {{ toRawJson "<a>" }} {{ (fromYaml "a: [1]").a }} {{ fromJsonArray "[1]" }}',
    'w6k= hi ca978112 38600999 "\\u003ca\\u003e" "<a>" [1] [1]',
  ],
  [
    '{{ toYaml (dict "s" "a\\nb\\n" "n" "1" "e" (dict) "l" (list (dict "a" 1))) | quote }} {{ toYaml "a\\nb" | quote }} {{ toToml (dict "a" 1 "t" (dict "b" "c")) | quote }}',
    '"e: {}\\nl:\\n- a: 1\\n\\"n\\": \\"1\\"\\ns: |\\n  a\\n  b" "|-\\n  a\\n  b" "a = 1\\n\\n[t]\\n  b = \\"c\\"\\n"',
  ],
  [
    '{{ .Chart.Name }} {{ .Chart.APIVersion }} {{ .Chart.Annotations | len }} {{ .Release.IsInstall }} {{ .Template.Name }} {{ .Capabilities.KubeVersion.Minor }} {{ .Capabilities.APIVersions.Has "apps/v1" }}',
    'c v2 0 true c/templates/t.yaml 36 true',
  ],
  [
    '{{ .Files.Get "files/a.txt" | quote }} {{ .Files.Lines "files/a.txt" }} {{ (.Files.Glob "files/*").AsSecrets }} {{ range $path, $_ := .Files.Glob "**.txt" }}{{ $path }}{{ end }}',
    '"x\\ny\\n" [x y] a.txt: eAp5Cg== files/a.txt',
  ],
  [
    '{{ define "x" }}<{{ . }}>{{ end }}{{ include "x" 1 | upper }} {{ tpl "{{ include \\"x\\" .Values.one }}" . }} {{ ternary 1 2 false }} {{ coalesce "" 0 "z" }} {{ printf "%d %s" .Values.one .Values.nope }}',
    '<1> <1> 2 z %!d(float64=1) %!s(<nil>)',
  ],
  [
    '{{ date "2006-01-02 Mon Jan _2 3:04PM" 86400 }} {{ lookup "v1" "Pod" "" "" | len }} {{ randAlphaNum 7 | len }} {{ (genCA "a" 1).Cert | substr 0 16 }}',
    '1970-01-02 Fri Jan  2 12:00AM 0 7 -----BEGIN CERTI',
  ],
  ['{{ .Chart.Nope }}', ''],
])('renders %s', (template, expected) => {
  expect(evaluate(template)).toBe(expected)
})

it.each([
  [
    '{{ eq .Values.one 1 }}',
    'template: c/templates/t.yaml:1:5: executing "c/templates/t.yaml" at <eq .Values.one 1>: error calling eq: incompatible types for comparison: float64 and int',
  ],
  [
    '{{ .Values.nope.a }}',
    'c/templates/t.yaml:1:12\n  executing "c/templates/t.yaml" at <.Values.nope.a>:\n    nil pointer evaluating interface {}.a',
  ],
  [
    '{{ .Values.nope | upper }}',
    'c/templates/t.yaml:1:20\n  executing "c/templates/t.yaml" at <upper>:\n    invalid value; expected string',
  ],
  [
    '{{ upper .Values.one }}',
    'c/templates/t.yaml:1:18\n  executing "c/templates/t.yaml" at <.Values.one>:\n    wrong type for value; expected string; got float64',
  ],
  ['{{ required "x is required" .Values.nope }}', 'execution error at (c/templates/t.yaml:1:5): x is required'],
  ['{{ .Values.my-key }}', "parse error at (c/templates/t.yaml:1): bad character U+002D '-'"],
  ['{{ nosuch 1 }}', 'parse error at (c/templates/t.yaml:1): function "nosuch" not defined'],
  [
    '{{ include "nosuch" . }}',
    'c/templates/t.yaml:1:5\n  executing "c/templates/t.yaml" at <include "nosuch" .>:\n    error calling include:\ntemplate: no template "nosuch" associated with template "gotpl"',
  ],
])('rejects %s', (template, message) => {
  expect(() => evaluate(template)).toThrow(message)
})

it('stops a template that includes itself', () => {
  expect(() => evaluate('{{ define "x" }}{{ include "x" . }}{{ end }}{{ include "x" . }}')).toThrow(
    'exceeded maximum template depth',
  )
})

it.each([
  ['map.k=null,big=null,list={a,2},one=007', '{"list":["a",2],"map":{},"one":"007"}'],
  [
    'a.b[1].c=true,a.d\\.e=x\\,y,one=1.5',
    '{"a":{"b":[null,{"c":true}],"d.e":"x,y"},"big":1000000,"list":[1,"a"],"map":{"k":"v"},"one":"1.5"}',
  ],
  ['__proto__.x=1,one=', '{"__proto__":{"x":1},"big":1000000,"list":[1,"a"],"map":{"k":"v"},"one":""}'],
])('applies --set %s', (assignments, expected) => {
  expect(evaluate('{{ toJson .Values }}', assignments)).toBe(expected)
})

const parent = {
  'Chart.yaml':
    'apiVersion: v2\nname: p\nversion: 1.0.0\ndependencies:\n- {name: s, version: 1.x, alias: a, condition: a.enabled, import-values: [shared]}\n- {name: s, version: 1.x, alias: b, tags: [extra]}\n',
  'values.yaml': 'global: {g: parent}\na: {x: 2}\n',
  'templates/t.yaml': '# {{ .Values.port }} {{ toJson .Values.a }}',
  'charts/s/Chart.yaml': 'apiVersion: v2\nname: s\nversion: 1.2.0\n',
  'charts/s/values.yaml': 'x: 1\nz: 1\nglobal: {g: child, h: child}\nexports: {shared: {port: 80}}\n',
  'charts/s/templates/t.yaml': '# {{ .Chart.Name }} {{ .Values.x }} {{ .Values.z }} {{ toJson .Values.global }}',
}

it.each([
  [
    'a.z=null',
    {
      'p/charts/a/templates/t.yaml': '# a 2  {"g":"parent","h":"child"}',
      'p/charts/b/templates/t.yaml': '# b 1 1 {"g":"parent","h":"child"}',
      'p/templates/t.yaml': '# 80 {"exports":{"shared":{"port":80}},"global":{"g":"parent","h":"child"},"x":2}',
    },
  ],
  [
    'a.enabled=false',
    {
      'p/charts/b/templates/t.yaml': '# b 1 1 {"g":"parent","h":"child"}',
      'p/templates/t.yaml': '#  {"enabled":false,"x":2}',
    },
  ],
  [
    'tags.extra=false,global.h=given',
    {
      'p/charts/a/templates/t.yaml': '# a 2 1 {"g":"parent","h":"given"}',
      'p/templates/t.yaml': '# 80 {"exports":{"shared":{"port":80}},"global":{"g":"parent","h":"given"},"x":2,"z":1}',
    },
  ],
])('selects subcharts and passes them values with --set %s', (assignments, expected) => {
  expect(Object.fromEntries(render(parent, assignments))).toEqual(expected)
})

// These follow Sprig's documentation, because their output is random.
it('hashes a password, and issues certificates for a given key', () => {
  const line = evaluate('{{ htpasswd "admin" "example" }}') ?? ''
  expect(line).toMatch(/^admin:\$2a\$10\$/)
  expect(matchesBcrypt('example', line.slice('admin:'.length))).toBe(true)
  expect(evaluate('{{ htpasswd "a:b" "c" }}')).toBe('invalid username: a:b')
  const setUp = '{{ $key := genPrivateKey "rsa" }}{{ $ca := genCAWithKey "ca" 1 $key }}'
  expect(
    evaluate(`${setUp}{{ eq $key $ca.Key }} {{ eq $key (genSignedCertWithKey "a" nil nil 1 $ca $key).Key }}`),
  ).toBe('true true')
})
