import type { Command } from '../command.ts'
import { type Flags, UsageError } from '../flags.ts'
import { families } from './families.ts'
import { ownRecordings } from './recordings.ts'
import type { FileResult } from './result.ts'
import { type FamilyResult, runFamily, sumOf } from './run.ts'

type Score = Pick<FamilyResult, 'family' | 'matched' | 'total'>

export const conformanceCommand: Command = {
  usage: `Replay recordings of a real cluster and print the differences: "-" was recorded, "+" is the simulation's output.

Usage: npm run conformance -- [flags]

Flags:
  --family NAME      One of ${Object.keys(families).join(', ')}
  --scheduler        Short for --family scheduler
  --file NAME        One recording
  --step TEXT        Print only the differences of steps that contain TEXT
  --summary          Print only the table
  --json             Print one JSON line per family
  --golden DIR       Use the recordings in DIR
  --kubectl PATH     Run the kubectl-server recordings with a real kubectl, under bubblewrap
  --raft DIR         Replay the test transcripts of etcd-io/raft under DIR
  --porcupine DIR    Check the histories in a copy of Porcupine's repository`,
  flags: {
    golden: '',
    family: '',
    file: '',
    step: '',
    kubectl: '',
    raft: '',
    porcupine: '',
    summary: false,
    json: false,
    scheduler: false,
  },
  async run(flags, io) {
    const table: string[] = []
    let wholeFiles = 0
    let files = 0
    const onFile = (family: string, { file, matched, total, misses, parts = [] }: FileResult): void => {
      if (!flags.has('json') && !flags.has('summary'))
        for (const { step, diff } of misses)
          if (step.includes(flags.text('step')))
            io.stdout(`\n✗ ${family}/${file}: ${step}\n${diff.replace(/^/gm, '    ')}\n`)
      table.push(row(`  ${family}/${file}`, matched, total))
      for (const part of parts) table.push(row(`    ${part.name}`, part.matched, part.total))
      files++
      if (matched === total) wholeFiles++
    }
    for await (const { family, matched, total } of replay(flags, onFile)) {
      if (flags.has('json')) io.stdout(`${JSON.stringify({ family, matched, total })}\n`)
      table.push(`${row(family, matched, total)}${total === 0 ? '' : ` ${((100 * matched) / total).toFixed(1)} %`}`)
    }
    if (files === 0) throw new UsageError('no recording matches these flags')
    if (flags.has('raft')) table.push(row('raft, whole files', wholeFiles, files))
    if (!flags.has('json')) io.stdout(`\n${table.join('\n')}\n`)
    return 0
  },
}

async function* replay(flags: Flags, onFile: (family: string, result: FileResult) => void): AsyncGenerator<Score> {
  const directory = flags.text('golden') || ownRecordings
  const file = flags.text('file') || undefined
  const selected = flags.has('family') ? [flags.choice('family', Object.keys(families))] : Object.keys(families)
  if (flags.has('kubectl')) {
    const { replayWithKubectl } = await import('./sandboxed-kubectl.ts')
    yield* await replayWithKubectl(directory, flags.text('kubectl'), file, onFile)
  } else if (flags.has('raft')) {
    const { replayTranscripts } = await import('./families/raft.ts')
    yield sumOf(
      'raft',
      replayTranscripts(flags.text('raft'), (result) => onFile('raft', result)),
    )
  } else if (flags.has('porcupine')) {
    const { replayHistories } = await import('./families/porcupine.ts')
    yield sumOf(
      'porcupine',
      replayHistories(flags.text('porcupine'), (result) => onFile('porcupine', result)),
    )
  } else
    for (const family of flags.has('scheduler') ? ['scheduler'] : selected)
      yield await runFamily(directory, family, file, (result) => onFile(family, result))
}

function row(name: string, matched: number, total: number): string {
  return `${name.padEnd(46)} ${String(matched).padStart(5)} / ${String(total).padStart(5)}`
}
