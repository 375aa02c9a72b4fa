import { describe, expect, it } from 'vitest'
import { faultCatalog } from '../../common/lesson/incidents/draw-faults.ts'
import { currentEdition } from '../../common/lesson/incidents/incident-key.ts'
import { rotatedSeeds } from '../../workers/simulation/testing/soak.ts'
import { playIncident } from '../testing/play-incident.ts'
import { nodePlatform } from './test-directory.ts'

const seeds = rotatedSeeds(10, { first: 1, last: 40 })

it.each(faultCatalog)('$id causes its symptom and can be repaired', async (fault) => {
  const incident = { edition: currentEdition, difficulty: 'easy', seed: faultCatalog.indexOf(fault) + 1 } as const
  const { problems, transcript } = await playIncident(nodePlatform, incident, [fault])
  expect({ problems, transcript }).toMatchObject({ problems: [] })
})

describe.each(['medium', 'hard'] as const)('a %s incident', (difficulty) => {
  it.each(seeds)('with seed %i causes its symptom and can be repaired', async (seed) => {
    const { problems, transcript } = await playIncident(nodePlatform, { edition: currentEdition, difficulty, seed })
    expect({ problems, transcript }).toMatchObject({ problems: [] })
  })
})
