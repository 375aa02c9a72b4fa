// Each script is checkpointed while it waits, and must end with the output and files that it has without a checkpoint.
import { beforeAll, expect, it } from 'vitest'
import { TestRun } from './testing/test-run.ts'

const scripts: readonly (readonly [name: string, script: string, output: string, image?: string])[] = [
  ['list', 'mkdir /w && echo a >> /w/f && sleep 70 && echo b >> /w/f; cat /w/f', 'a b'],
  ['counter', 'i=0; while [ $i -lt 7 ]; do i=$((i+1)); echo $i; sleep 10; done', '1 2 3 4 5 6 7'],
  ['for', 'for x in $(echo once >> /n; echo a b c); do echo $x; sleep 25; done > /f; cat /n /f', 'once a b c'],
  ['condition', 'until echo test; sleep 35; [ -e /f ]; do touch /f; echo body; done', 'test body test'],
  [
    'branches',
    'if [ -e /f ]; then echo no; elif touch /f; then case a in b) echo no;; a) echo in; sleep 70; echo out;; esac; else echo no; fi',
    'in out',
  ],
  [
    'function',
    'f() { local v=$1; shift; echo $v; sleep 70; echo $v $1; return 3; }; v=g; X=1 f a b; echo $? $v $X',
    'a a b 3 g',
  ],
  ['read', 'seq 3 > /l; while read n; do echo $n; sleep 25 < /dev/null; done < /l', '1 2 3'],
  ['pipeline', 'seq 3 | while read n; do echo $n; sleep 25; done | tee /f > /dev/null; cat /f', '1 2 3'],
  ['subshell', '(cd /tmp; umask 077; echo a; sleep 70; touch f; stat -c %a /tmp/f); pwd', 'a 600 /'],
  ['jobs', '(exit 4) & p=$!; { echo a; sleep 70; exit 5; } & q=$!; wait $q; echo $?; wait $p; echo $?', 'a 5 4'],
  ['kill', 'true; sleep 999 & p=$!; sleep 70; kill $p; wait $p 2> /dev/null; echo $?', '143'],
  ['orphan', `sh -c '(echo a; sleep 60; echo b) >> /f &'; sleep 70; cat /f`, 'a b'],
  ['daemon', 'mkdir /w; echo page > /w/index.html; httpd -p 80 -h /w; sleep 70; wget -qO- localhost', 'page'],
  ['script', `echo 'echo a; echo exit > /s; sleep 70; echo b' > /s; sh /s; echo c`, 'a b c'],
  ['source', `echo 'v=a; echo $v; sleep 70' > /s; . /s; eval 'echo $v; sleep 5'`, 'a a'],
  ['stdin', `printf 'echo a\\nsleep 70\\necho b\\n' | sh`, 'a b'],
  ['exec', 'exec 3>&1 > /f; echo a; sleep 70; echo b; cat /f >&3', 'a b'],
  ['traps', `set -e; trap 'echo exit' EXIT; sleep 70; false; echo no`, 'exit'],
  ['exit-trap', `trap 'echo a; sleep 70; echo b' EXIT; echo start`, 'start a b'],
  ['tail', 'echo a > /f; tail -f /f & sleep 70; echo b >> /f; sleep 1', 'a b'],
  [
    'bash',
    `declare -A m=([k]=v); a=(x y); for ((i=0; i<2; i++)); do echo \${a[i]}\${m[k]}; sleep 35; done`,
    'xv yv',
    'debian',
  ],
]

let run: TestRun

beforeAll(async () => {
  const first = await TestRun.start(1)
  const items = scripts.map(([name, script, , image]) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: {
      restartPolicy: 'Never',
      containers: [
        {
          name,
          image: image ?? 'busybox:1.37',
          command: [image ? 'bash' : 'sh', '-c', script.replaceAll('$(', '$$$$(')],
        },
      ],
    },
  }))
  await first.sh(`kubectl create -f - <<'EOF'\n${JSON.stringify({ apiVersion: 'v1', kind: 'List', items })}\nEOF`)
  await first.sh('kubectl wait --for=condition=Ready pod --all; sleep 15')
  const second = await TestRun.restore(await first.api.recording())
  await second.sh('sleep 20')
  run = await TestRun.restore(await second.api.recording())
  expect(await run.sh('kubectl get pods --no-headers | grep -c Running; sleep 45')).toBe(`${scripts.length}`)
}, 120_000)

it.each(scripts)('a script continues across two checkpoints: %s', async (name, _, output) => {
  expect((await run.sh(`kubectl logs ${name}`)).replaceAll('\n', ' ')).toBe(output)
  expect(await run.sh(`kubectl get pod ${name} -o jsonpath={.status.phase}`)).toBe(
    name === 'traps' ? 'Failed' : 'Succeeded',
  )
})
