import { expect, test } from 'vitest'
import { useWorkspace } from '../workspace.ts'
import { currentPageView, showPageView } from './page-view.ts'
import { readPageView } from './read-page-view.ts'

test('what lies together on the diagram travels with the view, and only what is known gets through', () => {
  showPageView(readPageView({ grouping: 'zone' }))
  expect(currentPageView().grouping).toBe('zone')
  expect(readPageView({ grouping: 'colour' })).toEqual({})
})

test('a camera that looked at machines by themselves does so again', () => {
  showPageView(readPageView({ grouping: 'owner' }))
  showPageView(readPageView({ camera: { x: 1, y: 2, zoom: 1 } }))
  expect(useWorkspace.getState().grouping).toBe('machine')
})
