import { useState } from 'react'
import type { Problem } from '../../../workers/contract/problems.ts'
import { exec, play } from '../../bridge/commands.ts'
import { usePlayback } from '../../state/playback.ts'

type StandIns = {
  /** The IDs of the problems whose stand-ins are being added. */
  readonly pending: readonly string[]
  readonly failure: boolean
  add(problems: readonly Problem[]): void
}

/** Runs the commands that add stand-ins, one after the other. They are ordinary recorded commands, so Undo removes them. */
export function useStandIns(): StandIns {
  const [pending, setPending] = useState<readonly string[]>([])
  const [failure, setFailure] = useState(false)
  const addAll = async (problems: readonly Problem[]): Promise<void> => {
    setPending(problems.map(({ id }) => id))
    setFailure(false)
    // Those that apply a file again come last, when everything else that it needs is there.
    const commands = new Set(problems.flatMap(({ standIn }) => standIn ?? []).reverse())
    for (const command of commands) {
      const finished = exec(command).catch(() => 1)
      if (!usePlayback.getState().playing) void play()
      // A file that is applied again may still have other rejected documents, which the list shows.
      if ((await finished) !== 0 && !/kubectl apply -f [^-\s]\S*( -n \S+)?$/.test(command)) setFailure(true)
    }
    setPending([])
  }
  return { pending, failure, add: (problems) => void addAll(problems) }
}
