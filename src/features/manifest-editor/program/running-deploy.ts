// The Deploy command that is still waiting for its rollout, if any.
import { interrupt } from '#src/bridge/commands.ts'
import { onNewTerminalOutput } from '#src/bridge/terminal-output.ts'
import { openInBrowser } from '#src/state/input/browser-request.ts'
import type { TerminalId } from '#workers/contract/terminal.ts'

type RunningDeploy = { terminal?: TerminalId; openedUrl?: string; readonly stop: () => void }

let running: RunningDeploy | undefined

/** Call before `script` is typed. The rollout of a broken version would keep its fix waiting, so that wait is interrupted. */
export async function beginDeploy(script: string): Promise<void> {
  const previous = running
  previous?.stop()
  const [firstLine = script] = script.split('\n')
  const deploy: RunningDeploy = {
    stop: onNewTerminalOutput(({ event, terminal = 0 }) => {
      if (event?.type === 'exec' && event.line.startsWith(firstLine)) deploy.terminal = terminal
      if (event?.type !== 'exit' || terminal !== deploy.terminal) return
      deploy.stop()
      running = undefined
      if (event.code === 0 && deploy.openedUrl) openInBrowser(deploy.openedUrl)
    }),
  }
  running = deploy
  if (previous?.terminal !== undefined) await interrupt(previous.terminal)
}

/** During a rollout the old version may answer, so the page loads again afterward. */
export function openProgram(url: string): void {
  if (running) running.openedUrl = url
  openInBrowser(url)
}
