// Everything that the page can call: a playground, and the methods whose code loads on first use.

import type { AuthoringApi } from './contract/authoring.ts'
import type { ExperimentApi } from './contract/experiment.ts'
import type { HomeworkApi } from './contract/homework.ts'
import type { LessonApi } from './contract/lesson.ts'
import type { MomentApi } from './contract/moment.ts'
import type { RehearsalApi } from './contract/rehearsal.ts'
import type { ReviewApi } from './contract/review.ts'
import type { RunTalkApi } from './contract/run-talk.ts'
import type { SharingApi } from './contract/sharing.ts'
import type { StandbyApi } from './contract/standby.ts'
import type { Surroundings } from './playground/playback/timekeeper.ts'
import { Playground } from './playground/playground.ts'

export function createApi(surroundings: Surroundings): Playground {
  const playground = new Playground(surroundings)

  const lessons: LessonApi = {
    setUpPage: async (...args) => (await import('./lessons/set-up-page.ts')).setUpPage(playground, ...args),
    playPage: async (...args) => (await import('./lessons/play-page.ts')).playPage(playground, ...args),
    checkPage: async (...args) => (await import('./lessons/check-page.ts')).checkPage(playground, ...args),
    pollPage: async (...args) => (await import('./lessons/check-page.ts')).pollPage(playground, ...args),
    playRival: async (...args) => (await import('./lessons/play-rival.ts')).playRival(surroundings, ...args),
    tryLesson: async (...args) => (await import('./lessons/try-lesson.ts')).tryLesson(surroundings, ...args),

    observeCommands: async (...args) =>
      (await import('./lessons/observe-page.ts')).observeCommands(playground, ...args),
  }

  const loadMoment = () => import('./lessons/moment.ts')
  const moments: MomentApi = {
    findMoment: async (...args) => (await loadMoment()).findMoment(playground, ...args),
    slowAround: async (...args) => (await loadMoment()).slowAround(playground, ...args),
  }

  const loadReview = () => import('./lessons/review/replay-attempt.ts')
  const review: ReviewApi = {
    findEffects: async (...args) => (await loadReview()).findEffects(surroundings, ...args),
    sampleChecks: async (...args) => (await loadReview()).sampleChecks(surroundings, ...args),
  }

  const authoring: AuthoringApi = {
    surveyStep: async (span) => (await import('./lessons/survey-step.ts')).surveyStep(playground, span),
  }

  const talks: RunTalkApi = {
    prepareTalk: async (...args) => (await import('./lessons/prepare-talk.ts')).prepareTalk(surroundings, ...args),
  }

  const homework: HomeworkApi = {
    verifyRuns: async (...args) =>
      (await import('./lessons/homework/verify-runs.ts')).verifyRuns(surroundings, ...args),
  }

  const standby: StandbyApi = {
    standBy: async (...args) => (await import('./playground/saved/standby.ts')).standBy(playground, ...args),
  }

  const rehearsal: RehearsalApi = {
    rehearse: async (...args) => (await import('./playground/rehearsal/rehearse.ts')).rehearse(surroundings, ...args),
  }

  const experiments: ExperimentApi = {
    planExperiment: async (query) =>
      (await import('./playground/experiment/plan-experiment.ts')).planExperiment(playground, query),
    readValue: async (...args) =>
      (await import('./playground/experiment/read-value.ts')).readValue(playground, ...args),
    runTrial: async (request) => (await import('./playground/experiment/run-trial.ts')).runTrial(surroundings, request),
  }

  const sharing: SharingApi = {
    stagePresent: async (...args) =>
      (await import('./playground/share/stage-present.ts')).stagePresent(surroundings, ...args),
  }

  return Object.assign(
    playground,
    lessons,
    moments,
    review,
    authoring,
    talks,
    homework,
    standby,
    rehearsal,
    experiments,
    sharing,
  )
}
