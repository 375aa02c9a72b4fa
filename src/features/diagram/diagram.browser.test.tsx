import { createRoot, type Root } from 'react-dom/client'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { userEvent } from 'vitest/browser'
import type { Frame } from '#workers/contract/frame.ts'
import type { TopologyMachine } from '#workers/contract/topology.ts'
import { openFakeCluster } from '../../bridge/testing/fake-cluster.ts'
import { currentCluster, followCluster } from '../../state/cluster/cluster-store.ts'
import { setConnection } from '../../state/cluster/connection.ts'
import { publishModes } from '../../state/mode/lesson-modes.ts'
import { select, useSelection } from '../../state/views/selection.ts'
import { changeWorkspace } from '../../state/workspace.ts'
import { Diagram } from './diagram.tsx'
import { FlowSurface } from './viewport/flow-surface.tsx'
import '../../ui/tokens.css'
import '../../ui/base.css'

const machines: readonly TopologyMachine[] = [
  { name: 'laptop', role: 'laptop', address: '192.168.1.2', cpuMillis: 8000, memoryBytes: 2 ** 34 },
  { name: 'control-plane', role: 'control-plane', address: '192.168.1.10', cpuMillis: 2000, memoryBytes: 2 ** 32 },
  { name: 'worker-1', role: 'worker', address: '192.168.1.101', cpuMillis: 2000, memoryBytes: 2 ** 32 },
  { name: 'worker-2', role: 'worker', address: '192.168.1.102', cpuMillis: 2000, memoryBytes: 2 ** 32 },
  { name: 'worker-3', role: 'worker', address: '192.168.1.103', cpuMillis: 2000, memoryBytes: 2 ** 32 },
  { name: 'registry', role: 'registry', address: '203.0.113.10', cpuMillis: 8000, memoryBytes: 2 ** 34 },
]
let root: Root
let host: HTMLElement
let lastFrame: Frame
const link = openFakeCluster(new URLSearchParams('fake=busy'))

beforeEach(async () => {
  host = document.createElement('div')
  host.style.cssText = 'width: 1000px; height: 620px'
  document.body.append(host)
  select(undefined)
  await link.api.start({ version: 1, seed: 1, topology: { machines }, inputs: [], untilMs: 0 }, (frame) => {
    lastFrame = frame
    followCluster(frame)
  })
  await link.api.pause()
  setConnection({ phase: 'live' })
  root = createRoot(host)
  root.render(<Diagram surface={FlowSurface} />)
  await vi.waitFor(() => expect(byName(/^Machine worker-1/)).toBeTruthy())
})

afterEach(() => {
  link.terminate()
  root.unmount()
  host.remove()
})

const byName = (name: RegExp) =>
  [...host.querySelectorAll<HTMLElement>('button')].find((button) => name.test(button.getAttribute('aria-label') ?? ''))

const ownPods = () =>
  [...currentCluster().objects.values()].filter(({ pod, namespace }) => pod && namespace !== 'kube-system')

test('every machine, program and Pod is on the diagram with its name and state, system Pods on request', async () => {
  for (const name of [
    /^Machine control-plane\. Ready/,
    /^Machine worker-3\. Powered off/,
    /^Machine worker-2\. .*Cordoned/,
  ])
    expect(byName(name), String(name)).toBeTruthy()
  expect(byName(/^kube-apiserver on control-plane: Running$/)).toBeTruthy()
  expect(byName(/^kubelet on worker-3\. Not running/)).toBeTruthy()
  expect(byName(/^Pod .*: CrashLoopBackOff/)).toBeTruthy()
  expect(byName(/^Pod big-.*: Pending/)).toBeTruthy()
  const pods = currentCluster().byPlural.get('pods') ?? []
  expect(host.querySelectorAll('.pod-tile')).toHaveLength(ownPods().length)
  onTestFinished(() => changeWorkspace({ showsSystem: false }))
  changeWorkspace({ showsSystem: true })
  await expect.poll(() => host.querySelectorAll('.pod-tile').length).toBe(pods.length)
})

test('reasons and taints are hidden when the learner has to find the fault', async () => {
  const objects = [...currentCluster().objects.values()].map((one) => ({
    ...one,
    ...(one.pod?.look === 'pending' && { pod: { ...one.pod, why: 'cpu' as const } }),
    ...(one.node && { node: { ...one.node, taints: ['gpu:NoSchedule'] } }),
  }))
  followCluster({ ...lastFrame, number: lastFrame.number + 1, rate: 0, objects })
  await expect.poll(() => host.textContent, { timeout: 20_000 }).toMatch(/gpu:NoSchedule.*Not enough CPU/)
  onTestFinished(() => publishModes(['playground']))
  publishModes(['lesson', 'diagnosis'])
  await expect.poll(() => host.innerHTML).not.toMatch(/gpu:NoSchedule|Not enough CPU/)
})

test('a Pod on a powered-off machine is drawn as a ghost, unless it is being deleted', () => {
  const ghosts = [...host.querySelectorAll('.pod-tile.is-ghost')]
  const held = currentCluster().holds.get('worker-3') ?? []
  const onDark = ownPods().filter(({ uid, pod }) => held.includes(uid) && pod?.look !== 'terminating')
  expect(onDark).toHaveLength(5)
  expect(new Set(ghosts.map(({ id }) => id))).toEqual(new Set(onDark.map(({ uid }) => `object:${uid}`)))
})

test('a click selects the Pod, and only its tile re-renders when it changes', async () => {
  const pod = byName(/^Pod web-.*Running/)
  pod?.click()
  const uid = pod?.id.replace('object:', '') ?? ''
  expect(pod?.hasAttribute('data-pressed')).toBe(true)
  await vi.waitFor(() => expect(useSelection.getState().target).toEqual({ type: 'object', uid }))
  // Its siblings are marked as such.
  await vi.waitFor(() => expect(host.querySelectorAll('.pod-tile.is-kin').length).toBeGreaterThan(0))
  const changed = currentCluster().objects.get(uid)
  if (!changed?.pod) throw new Error('no pod')
  const others = [...host.querySelectorAll('.pod-tile')].filter((tile) => tile !== pod).map((tile) => tile.outerHTML)
  const pods = { ...changed, pod: { ...changed.pod, look: 'failed' as const, status: 'Error' } }
  followCluster({ ...lastFrame, number: lastFrame.number + 1, objects: [pods], machines: [], components: [] })
  await vi.waitFor(() => expect(byName(/^Pod web-.*Error/)).toBeTruthy())
  const after = [...host.querySelectorAll('.pod-tile')]
    .filter((tile) => tile.id !== pod?.id)
    .map((tile) => tile.outerHTML)
  expect(after).toEqual(others)
})

test('arrow keys navigate, and Enter selects', async () => {
  const diagram = host.querySelector<HTMLElement>('[role=application]')
  diagram?.focus()
  await userEvent.keyboard('{ArrowRight}')
  const first = diagram?.getAttribute('aria-activedescendant')
  expect(first && document.getElementById(first)).toBeTruthy()
  await userEvent.keyboard('{ArrowRight}{ArrowDown}')
  const later = diagram?.getAttribute('aria-activedescendant')
  expect(later).not.toBe(first)
  await userEvent.keyboard('{Enter}')
  await vi.waitFor(() => expect(useSelection.getState().target).toBeDefined())
})
