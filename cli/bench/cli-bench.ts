// The real time of `wheelhouse run` and `wheelhouse render` with a small manifest, from the second run on.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { program, programsOf, secondsToRun } from './cli-program.ts'
import type { Comparisons } from './cold/cold-bench.ts'
import { deployment } from './cold/run.ts'
import { type Measure, median } from './measure.ts'

const manifest = JSON.stringify(deployment(3, 'nginx:1.27'))
const secondsToApply = (file: string): number => secondsToRun(file, ['run', '-'], { input: manifest })

export async function* measureCli(
  only: string | undefined,
  { baseline, rounds = 7 }: Comparisons,
): AsyncGenerator<Measure> {
  if (only !== undefined && only !== 'cli-run') return
  const sides = programsOf(baseline).map((file) => ({ file, seconds: [] as number[] }))
  for (let round = 0; round <= rounds; round++)
    for (const { file, seconds } of sides) seconds.push(secondsToApply(file))
  const [own = Number.NaN, base] = sides.map(({ seconds }) => median(seconds.slice(1)))
  yield { name: 'cli-run: time', value: own, unit: 's', goal: null }
  if (base !== undefined) yield { name: 'cli-run: time / baseline', value: own / base, unit: '×', goal: 0.75 }
}

export async function* measureRender(
  only: string | undefined,
  { baseline, rounds = 7 }: Comparisons,
): AsyncGenerator<Measure> {
  if (only !== undefined && only !== 'render') return
  const files = programsOf(baseline)
  const directory = mkdtempSync(join(tmpdir(), 'wheelhouse-render-'))
  const post = join(directory, 'post.md')
  const run: number[] = []
  const views = ['sequence', 'architecture'].map((view) => ({
    view,
    sides: files.map((file) => ({ file, times: [] as number[] })),
  }))
  try {
    for (let round = 0; round <= rounds; round++) {
      run.push(secondsToApply(program))
      for (const { view, sides } of views) {
        writeFileSync(post, `~~~wheelhouse\n# view: ${view}\n${manifest}\n~~~\n`)
        for (const { file, times } of round % 2 === 0 ? sides : sides.toReversed())
          times.push(secondsToRun(file, ['render', post, '--out', directory]))
      }
    }
  } finally {
    rmSync(directory, { recursive: true })
  }
  for (const { view, sides } of views) {
    const [seconds = Number.NaN, base] = sides.map(({ times }) => median(times.slice(1)))
    yield { name: `render: ${view}`, value: seconds, unit: 's', goal: null }
    yield { name: `render: ${view} / run`, value: seconds / median(run.slice(1)), unit: '×', goal: 1.3 }
    if (base !== undefined) yield { name: `render: ${view} / baseline`, value: seconds / base, unit: '×', goal: 1.1 }
  }
}

export async function* measurePublish(only: string | undefined): AsyncGenerator<Measure> {
  if (only !== undefined && only !== 'publish') return
  programsOf('')
  const directory = mkdtempSync(join(tmpdir(), 'wheelhouse-publish-'))
  const post = join(directory, 'post.md')
  try {
    writeFileSync(
      post,
      Array.from({ length: 50 }, (_, at) => `~~~wheelhouse\n# title: Figure ${at}\n${manifest}\n~~~\n`).join(''),
    )
    const [first = 0, second = 0] = [1, 2].map(() =>
      secondsToRun(program, ['publish', post, '--out', join(directory, 'out')]),
    )
    yield { name: 'publish: 50 fences', value: first, unit: 's', goal: null }
    yield { name: 'publish: unchanged / first', value: second / first, unit: '×', goal: 0.15 }
  } finally {
    rmSync(directory, { recursive: true })
  }
}
