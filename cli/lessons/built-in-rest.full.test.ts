import { playLessons, sampleLessons } from '../testing/play-lessons.ts'
import { lessonsIn } from './lesson-directory.ts'

const rest = lessonsIn('public/lessons').filter(({ id }) => !sampleLessons.includes(id))
const examTasks = rest.filter(({ directory }) => /[\\/]exams[\\/]/.test(directory))
const withPrograms = rest.filter(({ directory }) => /[\\/]own-code[\\/]/.test(directory))

// The soak test plays the derived mistakes.
playLessons(
  rest.filter((lesson) => !examTasks.includes(lesson) && !withPrograms.includes(lesson)),
  ['--skip-derived'],
)
// The soak test plays all of them, with their alternatives and wrong solutions.
playLessons([...examTasks.filter((_, index) => index % 4 === 0), ...withPrograms], ['--quick'])
