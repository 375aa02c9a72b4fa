import { type ReactNode, useEffect, useState } from 'react'
import { onNewTerminalOutput } from '../../bridge/terminal-output.ts'
import { CommandRows } from '../../explain/command-rows.tsx'
import { TerminalPanel } from '../../features/terminal/terminal-panel.tsx'
import { type LoggedCommand, logOutput, logRows } from '../../state/input/command-log.ts'
import './stage-terminal.css'

const maxRows = 7

/** In stage mode, the presenter's commands run in a hidden terminal, and the stage shows the latest one. */
export function StageTerminal(): ReactNode {
  const [log, setLog] = useState<readonly LoggedCommand[]>([])
  useEffect(() => onNewTerminalOutput((output) => setLog((before) => logOutput(before, output))), [])
  return (
    <>
      {log.length > 0 && <CommandRows className="stage-output" rows={logRows(log.slice(-1), maxRows)} />}
      <div className="stage-terminal is-hidden" inert>
        <TerminalPanel />
      </div>
    </>
  )
}
