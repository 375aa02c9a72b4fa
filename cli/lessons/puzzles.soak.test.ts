import { expect, it } from 'vitest'
import { difficulties } from '../../common/lesson/incidents/incident-key.ts'
import { type PuzzleChoice, puzzleNames } from '../../common/lesson/puzzles/puzzle-key.ts'
import { rotatedSeeds } from '../../workers/simulation/testing/soak.ts'
import { playPuzzle, readPuzzle } from '../testing/play-puzzle.ts'

const seeds = rotatedSeeds(2, { first: 0, last: 9 })
const boards = difficulties.flatMap((difficulty) => seeds.map((seed) => ({ difficulty, seed })))
const puzzles = puzzleNames.flatMap((name): PuzzleChoice[] => [{ name }, ...boards.map((board) => ({ name, board }))])

it.for(puzzles)(
  '%j is won by its solution, and not by waiting or the obvious strategy',
  { timeout: 600_000 },
  async (puzzle) => {
    for await (const report of playPuzzle(readPuzzle(puzzle), () => true))
      expect(report).toMatchObject({
        problems: [],
        idle: { isPassed: false },
        obvious: { isPassed: false },
        solved: { isPassed: true },
        ...(puzzle.name !== 'service' && puzzle.name !== 'plugs' && { rival: { scores: expect.any(Array) } }),
      })
  },
)
