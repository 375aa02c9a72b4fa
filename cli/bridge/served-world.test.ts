import { afterEach, expect, it, vi } from 'vitest'
import { Simulation } from '../../workers/simulation/simulation.ts'
import { settle } from '../settle.ts'
import { ServedWorld } from './served-world.ts'

let world: ServedWorld
afterEach(() => world.stop())

/** The wall clock moves only when the test or an event of the simulation moves it. */
function serve(speed: number) {
  const simulation = new Simulation({ seed: 1, settle })
  const wall = { nowMs: 5000 }
  const inputTimes: number[] = []
  world = new ServedWorld({
    simulation,
    speed,
    wallMs: () => wall.nowMs,
    perform: () => inputTimes.push(simulation.agenda.nowMs),
    failed: (error) => expect.unreachable(String(error)),
  })
  world.start()
  return { agenda: simulation.agenda, wall, inputTimes }
}

it.each([1, 10])('catches up after events that take longer than their virtual time, at speed %d', async (speed) => {
  const { agenda, wall } = serve(speed)
  for (let atMs = 1; atMs <= 200; atMs++) agenda.schedule(atMs, () => void (wall.nowMs += 50))
  wall.nowMs += 1
  await vi.waitFor(() => expect(agenda.nowMs).toBe(10_001 * speed))
})

it('catches up after a stall, before it performs the next input', async () => {
  const { wall, inputTimes } = serve(1)
  wall.nowMs += 196_000
  world.hangUp(1)
  await vi.waitFor(() => expect(inputTimes).toEqual([196_000]))
})

it('keeps the time that was skipped on purpose', async () => {
  const { agenda, wall } = serve(1)
  await world.pass(20_000)
  wall.nowMs += 300
  await vi.waitFor(() => expect(agenda.nowMs).toBe(20_300))
})
