import { strFromU8, strToU8 } from 'fflate'
import { expect, it } from 'vitest'
import { draftOfLesson } from './draft-of-lesson.ts'
import type { LessonFiles } from './lesson-files.ts'
import { lessonTopology } from './lesson-topology.ts'
import { readLesson } from './read-lesson.ts'
import { trafficOf } from './run-actions.ts'
import { addCards } from './talk/add-cards.ts'
import { talkSlides } from './talk/slides.ts'
import { withoutNotes } from './without-notes.ts'
import { commandAction, type DraftAction, type LessonDraft, type StepDraft, writeLesson } from './write-lesson.ts'

const blank: StepDraft = { title: 'Step 1', text: '', notes: '', showsCommands: true, checks: [] }
const traffic = (perSecond: number, step: number): DraftAction => ({
  ...commandAction('', step),
  traffic: { target: 'service/web', namespace: 'default', perSecond },
})
const draft: LessonDraft = {
  title: 'Scaling',
  description: 'More pods',
  topology: lessonTopology({ preset: 'single', workers: 3, isKillercoda: false, login: undefined }),
  steps: [
    {
      ...blank,
      text: 'Like this:\n\n```\nreplicas: 2\n```',
      notes: 'Secret one.\n---\n$ kubectl get pods',
      view: 'workload:web',
      explanation: 'It adds one.',
      expect: { problems: ['image-pull'], seconds: 400 },
      checks: [
        { text: { en: "It's scaled", ko: '늘어났습니다' }, command: 'a\nb', isEventual: false },
        { text: { en: 'ready' }, command: 'c', isEventual: true },
      ],
      prediction: {
        question: 'Why?',
        choices: [
          { text: 'A', reply: 'No.' },
          { text: 'B', reply: '' },
        ],
        answer: 1,
      },
    },
    { ...blank, title: 'Your turn', text: 'Undo it.', notes: 'Secret two.', showsCommands: false },
  ],
  actions: [
    commandAction('kubectl create deployment web --image=nginx', 'set-up'),
    traffic(5, 0),
    { ...commandAction('kubectl scale deployment web --replicas=2', 0), pauseSeconds: 5 },
    commandAction("kubectl apply -f - <<'EOF'\nkind: Pod\nEOF", 0),
    traffic(0, 0),
    commandAction('kubectl delete deployment web', 1),
  ],
}
const textsOf = (files: LessonFiles): Record<string, string> =>
  Object.fromEntries([...files].map(([name, bytes]) => [name, strFromU8(bytes)]))

function edited(change: (index: string) => string): LessonFiles {
  const files = writeLesson(draft)
  return new Map(files).set('index.json', strToU8(change(textsOf(files)['index.json'] ?? '')))
}

it('reopens an exported lesson with its steps, and writes the same files again', () => {
  const files = writeLesson({ ...draft, recap: 'That is scaling.' })
  const reopened = draftOfLesson(files)
  expect(reopened?.steps).toEqual(draft.steps)
  expect(reopened && textsOf(writeLesson(reopened))).toEqual(textsOf(files))
})

it('keeps every setting of the traffic that the page sends', () => {
  const settings = { port: 443, host: 'shop.test', path: '/cart', service: 'cart', everyRoute: true }
  const load = { shape: 'spike', cpuMs: 2, costs: { 'shop/cart': 0.5 } } as const
  const sent = { type: 'traffic', target: 'ingress/shop/front', perSecond: 200, ...load, ...settings } as const
  const change = trafficOf({ ...sent, skipsDns: true })
  const files = writeLesson({ ...draft, actions: [{ ...commandAction('', 0), ...(change && { traffic: change }) }] })
  expect(readLesson('', files, 1).pages[0]?.traffic).toEqual([sent])
})

it('reopens a lesson of a release that wrote no revision, with its notes', () => {
  const reopened = draftOfLesson(edited((index) => index.replace('"revision": 1,', '')))
  expect(reopened?.steps.map(({ notes }) => notes)).toEqual(['Secret one.\n---\n$ kubectl get pods', 'Secret two.'])
})

it.each([
  ['a hint', '"view":', '"hints": ["Look."], "view":'],
  ['a translation', '"revision": 1,', '"revision": 1, "title": { "ko": "늘리기" },'],
  ['a variable', '"More pods"', '"Seed {{SEED}}"'],
])('does not reopen a lesson that would lose %s', (_, from, to) => {
  expect(draftOfLesson(edited((index) => index.replace(from, to)))).toBeUndefined()
})

it('omits only the notes from the student version', () => {
  const files = new Map(edited((index) => index.replace('"notes2.md"', '{ "en": "Secret two." }')))
  files.delete('notes2.md')
  files.set('notes1.ko.md', strToU8('Secret'))
  const shared = withoutNotes(files)
  expect(JSON.stringify(textsOf(shared))).not.toContain('Secret')
  const { pages } = readLesson('', files, 1)
  expect(readLesson('', shared, 1).pages).toEqual(pages.map((page) => ({ ...page, notes: undefined })))
})

it('turns the presenter cards of 0.1.0 to 0.3.0 into a talk whose stage shows the commands, but not the notes', () => {
  const stored = 'Three nodes.\n$ kubectl get nodes\n---\nAsk the room.\n---\n$ ls\n$ pwd'
  const migrated = addCards({ ...draft, steps: [blank], actions: [] }, stored, (number) => `Step ${number}`)
  const lesson = readLesson('', writeLesson(migrated), 1)
  expect(lesson.pages.map(({ notes, solution }) => [notes?.en.trim(), solution?.trim()])).toEqual([
    ['Three nodes.', 'kubectl get nodes'],
    ['Ask the room.', undefined],
    [undefined, 'ls\npwd'],
  ])
  expect(talkSlides(lesson, 'en').map(({ text, code }) => code?.lines.join() ?? text)).toEqual([
    'More pods',
    'kubectl get nodes',
    'Step 1',
    'Step 2',
    'ls,pwd',
    'Step 3',
  ])
})

it('adds cards after the steps that a draft already has', () => {
  const { steps, actions } = addCards(draft, '$ ls', (number) => `Step ${number}`)
  expect(steps.map(({ title }) => title)).toEqual(['Step 1', 'Your turn', 'Step 3'])
  expect(actions.at(-1)).toMatchObject({ typed: 'ls', step: 2 })
})
