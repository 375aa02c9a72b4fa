// One play of a lesson's solutions serves three checks: the paths of its requests, the sequences of its stories, and its hand-in.
import { expect, it } from 'vitest'
import { lessonsIn } from '../../cli/lessons/lesson-directory.ts'
import { builtInLesson, simulateStudent, workOf } from '../../cli/lessons/simulated-class.ts'
import { builtInLessons, nodePlatform } from '../../cli/lessons/test-directory.ts'
import { claimsOf } from '../../common/lesson/homework/verdict.ts'
import { lessonRecording } from '../../common/lesson/lesson-topology.ts'
import { virtualNow } from '../../workers/lessons/hidden-script.ts'
import { verifyRuns } from '../../workers/lessons/homework/verify-runs.ts'
import type { SimulatedLearner } from '../../workers/lessons/simulated-learner.ts'
import { Projector } from '../../workers/playground/projection/projector.ts'
import { Narrator } from '../../workers/playground/story/narrator.ts'
import { isSoak } from '../../workers/simulation/testing/soak.ts'
import { sendsRequests, watchPaths } from './path-checker.ts'
import { sequenceFaults } from './sequence-faults.ts'

const ids = isSoak
  ? lessonsIn(builtInLessons).map(({ id }) => id)
  : ['first-pod', 'services', 'ingress-and-gateway', 'cka-split-traffic']
let storyCount = 0

it.each(ids)('draws and verifies the solutions of %s', { timeout: 600_000 }, async (id) => {
  const lesson = builtInLesson(id, 1)
  const hasRequests = lesson.pages.some(({ solution, commands }) =>
    sendsRequests.test(JSON.stringify([solution, commands])),
  )
  let inputs: () => SimulatedLearner['inputs'] = () => []
  let newStoryFaults: () => Promise<string[]>
  let pathFaults: () => Promise<string[]>
  const student = await simulateStudent(
    lesson,
    {},
    {
      onCluster: ({ simulation: { trace } }) => {
        const projector = new Projector(trace, lessonRecording(lesson).topology)
        const narrator = new Narrator(projector, () => inputs())
        trace.subscribe((record) => narrator.see(record))
        let checkedId = 0
        newStoryFaults = async () => {
          const faults: string[] = []
          for (const story of narrator.book.stories.filter((each) => each.id > checkedId)) {
            faults.push(...(await sequenceFaults(story, projector)))
            checkedId = story.id
            storyCount++
          }
          return faults
        }
      },
      // A page can replace the playground.
      beforeSolution: async (learner) => {
        inputs = () => learner.inputs
        const faultsSince = watchPaths(learner.playground)
        await learner.wait(1000)
        const sinceMs = await virtualNow(learner.playground)
        pathFaults = () => faultsSince(sinceMs)
      },
      afterSolution: async (learner) => {
        const where = `page ${learner.state.attempt.page}`
        if (hasRequests) expect(await pathFaults(), where).toEqual([])
        await learner.wait(10_000)
        expect(await newStoryFaults(), where).toEqual([])
      },
    },
  )
  const work = await workOf(lesson, student)
  const scores = lesson.pages.map(({ verify }) => Number(verify !== undefined))
  expect(await verifyRuns(nodePlatform, lesson, work.runs ?? '', claimsOf(lesson, work))).toEqual({ scores })
})

it('has found stories in them', () => {
  expect(storyCount).toBeGreaterThan(ids.length)
})
