import { useCallback, useEffect, useState } from 'react'
import { exec, play } from '../../bridge/commands.ts'
import { runInTerminal } from '../../state/input/command-request.ts'
import { usePlayback } from '../../state/time/playback.ts'

export type RanCommand = { readonly line: string; readonly exitCode?: number }

const shownForMs = 6000

/**
 * Runs a direct action's command. Where the terminal is on screen it is typed there. Otherwise it runs in the terminal's shell
 * all the same, and is returned for the view to show.
 */
export function useDirectAction(): readonly [run: (line: string) => void, ran: RanCommand | undefined] {
  const [ran, setRan] = useState<RanCommand>()
  useEffect(() => {
    const timer = ran && setTimeout(() => setRan(undefined), shownForMs)
    return () => clearTimeout(timer)
  }, [ran])
  const run = useCallback((line: string) => {
    const { playing, isPast } = usePlayback.getState()
    if (!playing && !isPast) void play()
    if (document.querySelector('.xterm')?.clientHeight) return runInTerminal(line)
    setRan({ line })
    exec(line).then(
      (exitCode) => exitCode !== 0 && setRan({ line, exitCode }),
      () => setRan(undefined),
    )
  }, [])
  return [run, ran]
}
