import { useState } from 'react'
import type { Problem } from '#workers/contract/problems.ts'
import { exec, play } from '../../bridge/commands.ts'
import { usePlayback } from '../../state/time/playback.ts'

type StandIns = {
  /** The IDs of the problems whose stand-ins are being added. */
  readonly pending: readonly string[]
  readonly failure: boolean
  add(problems: readonly Problem[]): void
}

const appliesFile = /kubectl apply -[fk] (?!-|https:)\S+( -n \S+)?$/

/** Runs the commands that add stand-ins as one recorded line, so that one Undo removes them. */
export function useStandIns(): StandIns {
  const [pending, setPending] = useState<readonly string[]>([])
  const [failure, setFailure] = useState(false)
  const addAll = async (problems: readonly Problem[]): Promise<void> => {
    setPending(problems.map(({ id }) => id))
    setFailure(false)
    // Those that apply a file again come last, when everything else that it needs is there.
    const commands = [...new Set(problems.flatMap(({ standIn }) => standIn ?? []).reverse())]
    const line = commands.map((command) => (appliesFile.test(command) ? `${command};` : `${command} &&`)).join(' ')
    const finished = exec(line.replace(/(;| &&)$/, '')).catch(() => 1)
    if (!usePlayback.getState().playing) void play()
    // A file that is applied again may still have other rejected documents, which the list shows.
    setFailure((await finished) !== 0 && !appliesFile.test(commands.at(-1) ?? ''))
    setPending([])
  }
  return { pending, failure, add: (problems) => void addAll(problems) }
}
