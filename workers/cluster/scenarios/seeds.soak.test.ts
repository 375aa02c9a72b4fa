import { describe, it } from 'vitest'
import { rotatedSeeds } from '../../simulation/testing/soak.ts'
import { isUpdate, playStory, stories } from '../testing/story.ts'

describe.skipIf(isUpdate).each(stories)('$name', ({ transcript }) => {
  it.each(rotatedSeeds(4, { first: 100, last: 119 }))('ends the same under seed %i', async (seed) => {
    await playStory(transcript, seed, true)
  })
})
