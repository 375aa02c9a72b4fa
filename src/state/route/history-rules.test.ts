import { expect, it } from 'vitest'
import { type Entry, firstEntry, planTraversal, planWrite, type Shown } from './history-rules.ts'

const changes: Readonly<Record<string, Partial<Shown>>> = {
  dialog: { hasDialog: true },
  stage: { isStage: true },
  terminal: { panel: 'terminal' },
  editor: { panel: 'editor' },
  close: { hasDialog: false, isStage: false, panel: undefined },
  frame: { isFramed: true },
  step: {},
}

/**
 * Plays steps in a browser that starts at view A. A capital letter opens that view, and the browser refuses a step that ends in `!`.
 * The result has each entry's view with a `+` for each layer, and the current entry in brackets.
 */
function historyAfter(steps: string): string {
  const stack: { view: string; state: Entry }[] = []
  let [at, view, entry] = [0, 'A', firstEntry]
  let shown: Shown = {
    run: 'a',
    isNewPlace: false,
    hasDialog: false,
    isStage: false,
    panel: undefined,
    isFramed: false,
  }
  const write = (isNewPlace = false, isRefused = false): void => {
    const plan = planWrite(entry, { ...shown, isNewPlace })
    entry = isRefused ? plan.ifRefused : plan.entry
    if (isRefused) return
    if (plan.method === 'pushState') stack.length = ++at
    stack[at] = { view, state: entry }
  }
  const go = (offset: number): void => {
    at += offset
    const target = stack[at]
    if (!target) throw new Error('left the page')
    const plan = planTraversal(entry, target.state, shown.run)
    entry = plan.entry
    view = target.view
    shown = { ...shown, hasDialog: false, isStage: entry.isStage ?? false, panel: entry.panel }
    write()
    if (plan.action === 'skip') go(-1)
  }
  write()
  for (const step of steps.split(' ')) {
    const name = step.replace('!', '')
    if (name === 'back' || name === 'forward') go(name === 'back' ? -1 : 1)
    else if (name === 'reload') entry = stack[at]?.state ?? firstEntry
    else {
      if (name.length === 1) view = name
      shown = { ...shown, ...changes[name] }
      write(name.length === 1, name !== step)
    }
  }
  return stack
    .map((one) => one.view + '+'.repeat(one.state.layers))
    .map((label, index) => (index === at ? `[${label}]` : label))
    .join(' ')
}

it.each([
  ['a place adds an entry, and a step does not', 'B step C', 'A B [C]'],
  ['a place discards Forward', 'B back C', 'A [C]'],
  ['each layer adds an entry', 'stage dialog', 'A A+ [A++]'],
  ['panels share an entry', 'terminal editor', 'A [A+]'],
  ['Back closes a dialog', 'B dialog back', 'A [B] B+'],
  ['Back closes it again', 'dialog back dialog', 'A [A+]'],
  ['Back passes over a closed dialog', 'B dialog close back', '[A] B B'],
  ['a place takes a spent entry', 'dialog close B', 'A [B]'],
  ['a dialog takes a spent entry', 'dialog close dialog', 'A [A+]'],
  ['a dialog keeps Forward', 'B back dialog close forward', 'A [B]'],
  ['a dialog keeps Forward after a reload', 'B C back back forward reload dialog', 'A [B] C'],
  ['a dialog keeps a place that took a spent entry', 'dialog close B back dialog', '[A] B'],
  ['a dialog is a layer again at the last place', 'B back forward dialog', 'A B [B+]'],
  ['a place chosen in such a dialog adds one entry', 'B back dialog C step close', 'A [C]'],
  ['a panel discards Forward', 'B C back back terminal dialog', 'A A+ [A++]'],
  ['a refused place is added with the next change', 'B! step! step step', 'A [B]'],
  ['a refused dialog is added with the next change', 'dialog! step', 'A [A+]'],
  ['a refused dialog is forgotten once closed', 'dialog! close', '[A]'],
  ['a refused place is forgotten after Back', 'B C! back', '[A] B'],
  ['a frame adds nothing', 'frame B dialog', '[B+]'],
])('%s', (_, steps, expected) => {
  expect(historyAfter(steps)).toBe(expected)
})

it.each([
  [{ run: 'b', index: 1, layers: 0 }, 'reopen', { run: 'b', index: 1, lastPlace: 5 }],
  ['link', 'reopen', { index: 3, lastPlace: 3 }],
  ['anchor', 'none', { index: 3, lastPlace: 2, layers: 0, below: 0 }],
] as const)('going to %j leads to %s', (target, action, entry) => {
  expect(planTraversal({ run: 'a', index: 2, lastPlace: 5, layers: 0 }, target, 'a')).toMatchObject({ action, entry })
})
