// Plays the transcripts of scenarios/, under any seed.

import { readdirSync, readFileSync } from 'node:fs'
import { expect } from 'vitest'
import { settle } from '#cli/settle.ts'
import { simulatedVersion } from '#common/recording/kubernetes-version.ts'
import { createCheckers } from '../checkers/checkers.ts'
import { clients } from '../clients.ts'
import { Cluster } from '../cluster.ts'
import { boot, normalize, parseTranscript, play, putFiles, sorted, type Transcript } from '../scenarios/transcript.ts'
import { topologyOf } from '../topology.ts'

// With UPDATE_TRANSCRIPTS=1, outputs are written to the files instead of compared. Review the diff before keeping it.
export const isUpdate = process.env['UPDATE_TRANSCRIPTS'] === '1'
/** Stands for the simulated version in a transcript. It is as wide, so that tables stay aligned. */
export const anyVersion = '1.NN'
const folder = new URL('../scenarios/', import.meta.url)
const manifests = new URL('../../../public/manifests/', import.meta.url)

/** The page's examples, and the files next to the transcripts. */
export const scenarioFiles = Object.fromEntries(
  [manifests, folder].flatMap((place) =>
    readdirSync(place)
      .filter((name) => name.endsWith('.yaml'))
      .map((name) => [name, readFileSync(new URL(name, place), 'utf8')]),
  ),
)

async function start({ topology }: Transcript, seedOfRun: number) {
  const cluster = new Cluster({ clients, seed: seedOfRun, topology: topologyOf(3, topology), settle })
  const checkers = createCheckers(cluster.simulation)
  putFiles(cluster, scenarioFiles)
  await boot(cluster)
  return { cluster, checkers }
}

/** Plays the whole scenario; compares all outputs, or only those in its end section. */
export async function playStory(
  transcript: Transcript,
  seedOfRun: number,
  isEndOnly: boolean,
): Promise<Map<number, string>> {
  const { cluster, checkers } = await start(transcript, seedOfRun)
  const outputs = new Map<number, string>()
  for (const { step, lineNumber } of transcript.steps) {
    const output = await play(cluster, step)
    outputs.set(lineNumber, output)
    if (isUpdate || step.type !== 'command' || (isEndOnly && !step.isEnd)) continue
    const where = `line ${lineNumber}, seed ${seedOfRun}: ${step.line}\n${output}`
    expect(comparable(step.line, output), where).toBe(comparable(step.line, step.output))
  }
  const isMeant = (found: string) => transcript.violations.some((violation) => found.includes(violation))
  expect(
    checkers.violations.filter((found) => !isMeant(found)),
    `seed ${seedOfRun}`,
  ).toEqual([])
  expect(checkers.violations.some(isMeant), `seed ${seedOfRun}`).toBe(transcript.violations.length > 0)
  return outputs
}

function comparable(line: string, output: string): string {
  const normal = normalize(output)
  return line.startsWith('kubectl get') ? sorted(normal) : normal
}

export type Story = {
  readonly name: string
  readonly file: URL
  readonly text: string
  readonly transcript: Transcript
}

export const stories: readonly Story[] = readdirSync(folder)
  .filter((name) => name.endsWith('.txt'))
  .map((name) => {
    const file = new URL(name, folder)
    const text = readFileSync(file, 'utf8')
    return { name, file, text, transcript: parseTranscript(text.replaceAll(anyVersion, simulatedVersion)) }
  })
