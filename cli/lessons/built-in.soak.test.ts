import { describe, expect, it } from 'vitest'
import { lessonsIn } from './lesson-directory.ts'
import { builtInLessons, testDirectory } from './test-directory.ts'

const seeds = Array.from({ length: 10 }, (_, index) => 10 + index)

describe.each(lessonsIn(builtInLessons))('the lesson $id', (lesson) => {
  it.each(seeds)('passes its test under seed %i', async (seed) => {
    expect(await testDirectory(lesson, seed)).toMatchObject({ problems: [], passesAfter: true })
  })
})
