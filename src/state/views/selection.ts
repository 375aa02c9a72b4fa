// What is selected: one thing for the whole page, and what the diagram should look for.
import { create } from 'zustand'
import type { Target } from '../../../workers/contract/target.ts'
import { showPanel, useWorkspace } from '../workspace.ts'

export type Selection = {
  readonly target: Target | undefined
  /** The trace record whose causes are shown; 0: none. */
  readonly record: number
  /** The page of the inspector that is open; it stays so for the next thing. */
  readonly page: string
  /** Text that dims everything on the diagram that does not match it. */
  readonly search: string
  /** uid of the object under the pointer or reached by the arrow keys; '': none. */
  readonly pointed: string
  /** The group whose pods stand out on the diagram; undefined: all are alike. */
  readonly group: string | undefined
}

export const useSelection = create<Selection>(() => ({
  target: undefined,
  record: 0,
  search: '',
  pointed: '',
  page: 'summary',
  group: undefined,
}))

export function select(target: Target | undefined): void {
  useSelection.setState({ target })
}

export function openPage(page: string): void {
  useSelection.setState({ page })
}

/** Selects a thing and opens the inspector on it, at a page of its own if it has that. */
export function inspectTarget(target: Target, page?: string): void {
  select(target)
  if (page !== undefined) openPage(page)
  // On a phone the diagram stays in sight; it offers the way to the inspector itself.
  const isOnDiagram = useWorkspace.getState().phone === 'diagram'
  showPanel('right', 'inspector', isOnDiagram)
}

export function selectRecord(record: number): void {
  useSelection.setState({ record })
}

/** Shows what led to a record. */
export function askWhy(record: number): void {
  selectRecord(record)
  showPanel('bottom', 'why')
}

export function search(text: string): void {
  useSelection.setState({ search: text })
}

export function point(uid: string): void {
  if (useSelection.getState().pointed !== uid) useSelection.setState({ pointed: uid })
}

/** Has the pods of a group stand out. */
export function lightGroup(group: string | undefined): void {
  useSelection.setState({ group })
}

/** A target as one string, to compare and to name things on the diagram: `object:uid`, `component:worker-1/kubelet`. */
export function targetKey(target: Target | undefined): string {
  switch (target?.type) {
    case undefined:
      return ''
    case 'object':
      return `object:${target.uid}`
    case 'component':
      return `component:${target.id}`
    case 'machine':
      return `machine:${target.name}`
    case 'message':
      return `message:${target.id}`
  }
}
