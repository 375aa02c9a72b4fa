import { playLessons, sampleLessons } from '../testing/play-lessons.ts'
import { lessonsIn } from './lesson-directory.ts'

playLessons(lessonsIn('public/lessons').filter(({ id }) => !sampleLessons.includes(id)))
