import { describe } from 'vitest'
import { drawSample } from '../testing/draw-sample.ts'
import { playLessons, sampleLessons } from '../testing/play-lessons.ts'
import { lessonsIn } from './lesson-directory.ts'

const rest = lessonsIn('public/lessons').filter(({ id }) => !sampleLessons.includes(id))
const examTasks = rest.filter(({ directory }) => /[\\/]exams[\\/]/.test(directory))
// The puzzles on disk are the frozen rounds of release 0.6.0.
const playedBriefly = rest.filter(({ directory }) => /[\\/](own-code|puzzles)[\\/]/.test(directory))
const course = rest.filter((lesson) => !examTasks.includes(lesson) && !playedBriefly.includes(lesson))
const drawn = drawSample(course, course.length / 4)

// The soak test plays the derived mistakes.
playLessons(drawn, ['--skip-derived'])
// The soak test plays all of them, with their alternatives and wrong solutions.
describe('solutions only', () => {
  const undrawn = course.filter((lesson) => !drawn.includes(lesson))
  playLessons([...undrawn, ...drawSample(examTasks, examTasks.length / 4), ...playedBriefly], ['--quick'])
})
