// Runs the blocks that an author marked with `data-try`, one for each press of the button.
import { create } from 'zustand'
import * as commands from '../src/bridge/commands.ts'
import { onTerminalOutput } from '../src/bridge/terminal-output.ts'
import { playerText } from '../src/i18n/bundled/player.ts'
import { usePreferences } from '../src/state/preferences.ts'
import { homeView, openView } from '../src/state/views/shown-view.ts'
import { releaseClip, useClip } from './clip.ts'
import { replay } from './clip-playback.ts'
import { messageOf } from './run-script.ts'
import type { ScriptStep } from './script.ts'

const file = 'manifest.yaml'
const maxOutputLength = 4000

type Progress = {
  /** The index of the action that the button runs next. Past the last one, the button starts over. */
  readonly next: number
  readonly isBusy: boolean
  /** The commands of the latest action, each followed by its output. */
  readonly transcript: string
}

export const useActionProgress = create<Progress>(() => ({ next: 0, isBusy: false, transcript: '' }))

/** A step as it would be typed. */
export function promptOf({ type, text }: ScriptStep): string {
  return `$ ${type === 'yaml' ? `kubectl apply -f ${file}` : text}\n`
}

export async function runNextAction(): Promise<void> {
  const { next, isBusy } = useActionProgress.getState()
  if (isBusy) return
  const action = useClip.getState().actions[next]
  useActionProgress.setState({ isBusy: true, transcript: '' })
  try {
    if (action) for (const step of action.steps) await runStep(step)
    else await startOver()
  } catch (error) {
    print(messageOf(error))
  }
  useActionProgress.setState({ next: action ? next + 1 : 0, isBusy: false })
}

async function runStep(step: ScriptStep): Promise<void> {
  if (step.isUnclosed) return print(`${playerText[usePreferences.getState().language].unclosed(step.text)}\n`)
  print(promptOf(step))
  releaseClip()
  await commands.play()
  if (step.type === 'yaml') {
    for (const { message } of await commands.apply(step.text, file, false)) print(`${message}\n`)
    return
  }
  // Output arrives with frames, which may be later than the exit code.
  const { promise: exited, resolve } = deferred()
  let isNew = false
  const stop = onTerminalOutput(({ text, event }) => {
    if (isNew) print(text)
    if (isNew && event?.type === 'exit') resolve()
  })
  isNew = true
  await commands.moveWalkthrough({ type: 'pace-next-command' })
  await Promise.all([commands.exec(step.text), exited]).finally(stop)
}

async function startOver(): Promise<void> {
  const { beforeActions } = useClip.getState()
  if (!beforeActions) return
  openView(homeView)
  await commands.startOver(beforeActions, true)
  await replay()
}

function print(text: string): void {
  useActionProgress.setState(({ transcript }) => ({ transcript: `${transcript}${text}`.slice(0, maxOutputLength) }))
}

function deferred(): { readonly promise: Promise<void>; readonly resolve: () => void } {
  let resolve = (): void => undefined
  const promise = new Promise<void>((done) => {
    resolve = done
  })
  return { promise, resolve }
}
