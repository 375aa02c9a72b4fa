import { strToU8 } from 'fflate'
import { expect, it } from 'vitest'
import { fileOfPage, markedLines } from '../../common/lesson/editor-file.ts'
import { branchPoint } from '../../common/lesson/engine/learner-inputs.ts'
import { isTeaching } from '../../common/lesson/lesson-kind.ts'
import { mainPane } from '../../common/lesson/main-pane.ts'
import { splitAtPrediction } from '../../common/lesson/quiz.ts'
import { readLesson } from '../../common/lesson/read-lesson.ts'
import { testLesson, unknownCauses } from '../../workers/lessons/test-lesson.ts'
import { nodePlatform } from './test-directory.ts'

const yaml = 'a:\n  probe:\n    path: /\n  b: 1\nc: 2\n'
const predict = { question: 'Q', choices: ['no', { en: 'yes', ko: '예', reply: 'R' }], answer: 1 }

function read(steps: readonly object[], scripts: Readonly<Record<string, string>> = {}) {
  const details = { steps: steps.map((_, index) => (scripts[`${index}.sh`] ? { verify: `${index}.sh` } : {})) }
  const index = JSON.stringify({ title: 'T', details, wheelhouse: { workers: 1, steps } })
  const files = Object.entries({ 'index.json': index, 'one/a.yaml': yaml, ...scripts })
  return readLesson('t', new Map(files.map(([path, text]) => [path, strToU8(text)])), 1)
}

it.each([0.1, 0.3, 4, 30])('reads the speed %d', (speed) => {
  expect(read([{ speed }]).pages[0]?.speed).toBe(speed)
})

it.each([
  [{ hints: 'A hint', focus: 'pod/web' }, false],
  [{ view: 'etcd' }, true],
  [{ speed: 1 }, true],
])('a lesson with the step %j repeats its checks: %s', (step, expected) => {
  const lesson = read([step])
  expect([lesson.repeatsChecks, isTeaching(lesson)]).toEqual([expected, expected])
})

it.each([
  [{}, 'view'],
  [{ editor: { file: 'one/a.yaml' } }, 'view'],
  [{ editor: { file: 'one/a.yaml', solution: 'one/a.yaml' } }, 'editor'],
  [{ view: 'app', pane: 'problems' }, 'problems'],
])('the main pane of %j is the %s', (step, pane) => {
  expect(read([step]).pages.map(mainPane)).toEqual([pane])
})

it.each([
  [{ pane: 'editor' }, 'pane needs the key editor'],
  [{ pane: 'problems', view: 'apply:deployment/a' }, 'pane needs the view app'],
  [{ objects: 'pod/web' }, 'objects must be a kind or an object'],
  [{ parts: ['kublet'] }, /parts\[0\].*kubelet/],
])('rejects the layout %j', (step, message) => {
  expect(() => read([step])).toThrow(message)
})

it('reads the objects to draw', () => {
  expect(read([{ objects: ['Node', 'Pod/dev/web:labels'] }]).pages[0]?.objects).toEqual(['Node', 'Pod/dev/web:labels'])
})

it('keeps a file open between two steps that show it', () => {
  const step = { editor: { file: 'one/a.yaml', mark: 'probe' } }
  const { pages } = read([{}, step, {}, step, {}])
  expect(pages.map((_, index) => fileOfPage(pages, index)?.marks)).toEqual([
    undefined,
    ['probe'],
    [],
    ['probe'],
    undefined,
  ])
})

it('reads a prediction, traffic and a file', () => {
  const traffic = ['service/shop', { target: 'ingress/web', namespace: 'dev', perSecond: 3, path: '/a' }]
  expect(read([{ predict, traffic, editor: { file: 'one/a.yaml', mark: 'probe' } }]).pages[0]).toMatchObject({
    prediction: { choices: [{ en: 'no' }, { en: 'yes', ko: '예' }], replies: [undefined, { en: 'R' }], answers: [1] },
    traffic: [
      { target: 'service/default/shop', perSecond: 10 },
      { target: 'ingress/dev/web', perSecond: 3, path: '/a' },
    ],
    file: { name: 'a.yaml', text: yaml },
    solution: 'kubectl apply -f a.yaml',
  })
})

it.each([
  [{ predict: { ...predict, answer: [0, 1] } }, 'predict.answer must be one index'],
  [{ traffic: 'shop' }, 'traffic must be service/NAME'],
  [{ traffic: { target: 'service/a', perSecond: 301 } }, 'perSecond must be an integer from 1 to 300'],
  [{ editor: { file: 'b.yaml' } }, 'names b.yaml, which is missing'],
  [{ editor: { file: 'one/a.yaml', mark: 'z' } }, 'mark matches no line of one/a.yaml'],
  [{ compare: ['a', 'b'] }, 'compare needs a view'],
  [{ compare: ['a'], view: 'etcd' }, 'compare must list two labels'],
  [{ compare: ['a', 'b'], view: 'etcd' }, 'on the first page'],
  [{ moment: 'exit' }, 'moment must be one of start:CONTAINER, exit:CONTAINER, event:REASON'],
  [{ moment: 'leader:one' }, 'moment must be one of'],
  [{ moment: 'constructor' }, 'moment must be one of'],
  [{ captions: 'off' }, 'captions must be true, false or an object'],
  [{ captions: { omit: ['pods'] } }, 'captions.omit[0] must be one of probes'],
  [{ speed: 31 }, 'speed must be "auto" or a number from 0.1 to 30'],
  [{ speed: '4' }, 'speed must be "auto" or a number'],
])('rejects %j', (step, message) => {
  expect(() => read([step])).toThrow(message)
})

it.each([
  [['probe'], [2, 3]],
  [
    ['c:', 'b:'],
    [4, 5],
  ],
  [['a:'], [1, 2, 3, 4]],
  [['missing'], []],
])('marks %j as the lines %j', (marks, lines) => {
  expect(markedLines(yaml, marks)).toEqual(lines)
})

it('prefers a mark at the start of a word', () => {
  expect(markedLines('metadata: {}\ndata: {}', ['data:'])).toEqual([2])
  expect(markedLines('kind: Pod\nreadinessProbe: {}', ['Probe:'])).toEqual([2])
})

it('splits each language at its own marker', () => {
  const [before, after] = splitAtPrediction({ en: 'A\n<!-- predict -->\nB', ko: '가', directory: '' })
  expect([before.en, before.ko, after.en, after.ko]).toEqual(['A\n', '', '<!-- predict -->\nB', '가'])
})

it.each([
  ['kubectl get pods | grep web', undefined],
  ['kubectl rollout status deployment/web', undefined],
  ['kubectl get pods; kubectl delete pod web', 1],
  ['kubectl get pod web -o yaml > web.yaml', 1],
  ['kubectl exec web -- kill 1', 1],
])('finds the first change in `%s`', (line, inputCount) => {
  const inputs = ['kubectl run earlier', line].map((one, atMs) => ({ type: 'exec', line: one, atMs }) as const)
  expect(branchPoint(inputs, 1)?.inputCount).toBe(inputCount)
})

it('reports a moment that the solution does not cause, and warns of an unknown cause', async () => {
  const lesson = read([
    { solution: 'kubectl create configmap one; kubectl delete configmap one; sleep 1', moment: 'deleted:ConfigMap' },
    {
      solution: 'kubectl create configmap two; sleep 1',
      moment: 'deleted:ConfigMap',
      expect: { problems: ['node-off', 'crashloop'] },
    },
  ])
  expect(await testLesson(lesson, nodePlatform)).toMatchObject({
    problems: ['step 2: the moment has not happened when the solution passes'],
    warnings: ['step 2: expect.problems has the unknown cause "crashloop"; did you mean "crash-loop"?'],
  })
}, 120_000)

it.each([
  ['node-off', []],
  ['crashloop', ['expect.problems has the unknown cause "crashloop"; did you mean "crash-loop"?']],
  ['zzzzzzzzzzzz', ['expect.problems has the unknown cause "zzzzzzzzzzzz"']],
])('checks the cause %s in expect', (cause, warnings) => {
  expect(read([{ expect: { problems: [cause] } }]).pages.flatMap(unknownCauses)).toEqual(warnings)
})

it('disproves a wrong answer and a false claim, and starts a comparison step from the state before the previous step', async () => {
  const lesson = read(
    [
      {
        predict,
        traffic: 'service/missing',
        solution: 'touch one',
        proof: '[ $FAILED_MISSING -gt 0 ]; happened 0; [ $FAILED = 0 ]; happened 1; false; check claim',
      },
      {
        view: 'etcd',
        compare: ['one', 'two'],
        solution: 'mkdir two',
        wrong: 'touch two',
        proof: '[ ! -e one ] && [ $FAILURE_CAUSES = name-not-found ]; check branched',
      },
    ],
    { '0.sh': 'ran "^touch"; check typed', '1.sh': '[ -f two ]; mistake file; [ -e two ]; check exists' },
  )
  expect((await testLesson(lesson, nodePlatform)).problems).toEqual([
    'step 1: the proof fails: claim',
    "step 1: the prediction's answer is 1, but what happened is: 0",
  ])
})

it('reports a wrong solution that passes briefly, and a pattern that `did` cannot use', async () => {
  const solution = 'kubectl create configmap a'
  const lesson = read([{ speed: 1, solution, wrong: `${solution}\nkubectl delete configmap a` }], {
    '0.sh': `did "logs $pod" '('; kubectl get configmap a`,
  })
  expect((await testLesson(lesson, nodePlatform, 'authored')).problems).toEqual([
    expect.stringContaining('did cannot expand "logs $pod"'),
    "step 1: did has the invalid regular expression '('",
    expect.stringContaining('accepts this wrong solution for a moment'),
  ])
}, 120_000)
