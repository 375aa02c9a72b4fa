// `npm run bench`

import { cpus, totalmem } from 'node:os'
import { measureCalls } from './bench/calls-bench.ts'
import { measureCapacity } from './bench/capacity-bench.ts'
import { measureClass } from './bench/class-bench.ts'
import { measureCli, measurePublish, measureRender } from './bench/cli-bench.ts'
import { type Comparisons, measureCold } from './bench/cold/cold-bench.ts'
import { measureReplay } from './bench/cold/replay-bench.ts'
import { measureDownload } from './bench/download-bench.ts'
import { measureEditor } from './bench/editor-bench.ts'
import { measureFeatures } from './bench/features-bench.ts'
import { measureFirstVisits } from './bench/first-visit-bench.ts'
import { measureHomework } from './bench/homework-bench.ts'
import { measureHostileInput } from './bench/hostile-input-bench.ts'
import { measureIdleMemory } from './bench/idle-memory-bench.ts'
import type { Measure } from './bench/measure.ts'
import { measureReturn } from './bench/return-bench.ts'
import { measureScenes } from './bench/scene-bench.ts'
import { measureSizes } from './bench/size-bench.ts'
import { measureSlowLaptop } from './bench/slow-laptop-bench.ts'
import { type Command, runCommand, runProcess } from './command.ts'

type Source = (only: string | undefined, comparisons: Comparisons) => AsyncIterable<Measure>

const sources: readonly Source[] = [
  measureCold,
  measureReplay,
  measureCli,
  measureRender,
  measurePublish,
  measureHostileInput,
  measureIdleMemory,
  measureHomework,
  measureClass,
  measureFeatures,
  measureCalls,
  measureSizes,
  measureDownload,
  measureScenes,
  measureEditor,
  measureReturn,
  measureSlowLaptop,
  measureFirstVisits,
  measureCapacity,
]

const benchCommand: Command = {
  usage: `Measure speed, memory and bundle sizes.

Usage: npm run bench -- [flags]

Flags:
  --only NAME      Run one group of measurements, such as size, cold or slow-laptop
  --baseline DIR   Compare with the built checkout of another version in DIR
  --peer           Also run @ngrok/webernetes, which is installed on first use
  --peer-dir DIR   The same, with the copy of the package in DIR
  --rounds N       Runs of each version, in the groups that compare two
  --manifests A,B  The small and the large application of features, in place of generated ones
  --json           Print one JSON line per measurement: name, value, unit, goal`,
  flags: { only: '', baseline: '', peer: false, 'peer-dir': '', rounds: '', manifests: '', json: false },
  async run(flags, io) {
    const cpu = cpus()[0]?.model ?? 'unknown CPU'
    if (!flags.has('json'))
      io.stdout(`${cpu}, ${cpus().length} cores, ${Math.round(totalmem() / 2 ** 30)} GiB, Node ${process.version}\n`)
    const peer = flags.has('peer') || flags.has('peer-dir') ? flags.text('peer-dir') : undefined
    const rounds = flags.has('rounds') ? flags.integer('rounds', 1, 100) : undefined
    const manifests = flags.has('manifests') ? flags.text('manifests').split(',') : []
    if (flags.has('manifests') && manifests.length !== 2)
      return flags.reject('manifests', 'two files, with a comma between them')
    if (flags.has('manifests') && flags.has('only') && !flags.text('only').startsWith('features'))
      return flags.reject('only', 'features, which is the group that reads --manifests')
    const comparisons = { baseline: flags.text('baseline'), peer, rounds, manifests }
    let count = 0
    for (const source of sources)
      for await (const measure of source(flags.text('only') || undefined, comparisons)) {
        io.stdout(`${format(measure, flags.has('json'))}\n`)
        count++
      }
    return count > 0 ? 0 : flags.reject('only', 'the name of a group of measurements')
  },
}

function format({ name, value, unit, goal, isAtLeast = false }: Measure, asJson: boolean): string {
  const rounded = Number(value.toPrecision(4))
  if (asJson) return JSON.stringify({ name, value: rounded, unit, goal, ...(isAtLeast ? { isAtLeast } : {}) })
  const isMet = goal !== null && (isAtLeast ? value >= goal : value <= goal)
  const result = goal === null ? '' : `  goal ${goal}: ${isMet ? 'met' : 'MISSED'}`
  return `${name.padEnd(52)} ${String(rounded).padStart(10)} ${unit.padEnd(8)}${result}`
}

// Not awaited: in the bundle, lazily loaded chunks import this module.
void runProcess((args, io) => runCommand(benchCommand, args, io))
