// Runs the blocks that an author marked with `data-try`, one for each press of the button, and the commands of controls.

import { create } from 'zustand'
import { sleep } from '../../common/download/sleep.ts'
import { whenFrame } from '../../src/bridge/await-playback.ts'
import { whenTerminalIdle } from '../../src/bridge/await-terminal.ts'
import * as commands from '../../src/bridge/commands.ts'
import { followStory, refreshStory } from '../../src/bridge/story.ts'
import { onNewTerminalOutput } from '../../src/bridge/terminal-output.ts'
import { readingTimeMs } from '../../src/explain/reading-time.ts'
import { followPicture } from '../../src/features/terminal/terminal-store.ts'
import { playerText } from '../../src/i18n/core/player.ts'
import { textOf } from '../../src/i18n/text.ts'
import { currentCluster } from '../../src/state/cluster/cluster-store.ts'
import { isStoryOver } from '../../src/state/narration/is-story-over.ts'
import { applyCommand, type Cue } from '../../src/state/time/cues.ts'
import { usePlayback } from '../../src/state/time/playback.ts'
import { homeView, openView } from '../../src/state/views/shown-view.ts'
import { releaseClip, useClip } from './clip.ts'
import { replay } from './clip-playback.ts'
import { requestValue } from './control-values.ts'
import { type Control, stepFor } from './controls.ts'
import { forgetReaderActions, markActed, setLiveCues, useCues } from './cue-store.ts'
import { loadOf, messageOf } from './run-script.ts'
import type { ScriptStep } from './script.ts'

const file = 'manifest.yaml'
/** More than the console shows, so that it can mark the cut. */
const maxOutputLength = 8000

type Progress = {
  /** The index of the action that the button runs next. Past the last one, the button starts over. */
  readonly next: number
  readonly isBusy: boolean
}

export const useActionProgress = create<Progress>(() => ({ next: 0, isBusy: false }))

/** The button and the controls share one shell, so they take turns. */
let queue = Promise.resolve()

/** The caption of the step that the button is sending. Any other input has none. */
let pendingCaption = ''
let isPendingControl = false

/** Ends the author's caption whenever the reader acts. */
export function followReader(): void {
  commands.onInput(() => {
    followPicture(false)
    markActed(currentCluster().headMs, pendingCaption, isPendingControl)
    pendingCaption = ''
    isPendingControl = false
  })
}

/** A step that has yet to run. */
export function cueOf({ type, text, caption = '', excerpts }: ScriptStep): Cue {
  return { atMs: 0, command: type === 'yaml' ? applyCommand(file) : text, caption, output: [], excerpts }
}

export async function runNextAction(): Promise<void> {
  const { next, isBusy } = useActionProgress.getState()
  if (isBusy) return
  const action = useClip.getState().actions[next]
  useActionProgress.setState({ isBusy: true })
  await enqueue(() => (action ? runSteps(action.steps) : startOver()))
  useActionProgress.setState({ next: action ? next + 1 : 0, isBusy: false })
}

/** Shows the value at once, and takes it back if its command fails. */
export async function setControl(control: Control, value: number): Promise<void> {
  const finish = requestValue(control, value)
  await enqueue(() => runStep(stepFor(control, value), true))
  finish()
}

function enqueue(task: () => Promise<void>): Promise<void> {
  queue = queue.then(task).catch((error: unknown) => print(messageOf(error)))
  return queue
}

async function runSteps(steps: readonly ScriptStep[]): Promise<void> {
  for (const step of steps) {
    const read = sleep(step.caption && useClip.getState().hasCaptions ? readingTimeMs(step.caption) : 0)
    await runStep(step)
    if (step === steps.at(-1)) return
    await read
    // At Auto speed the picture trails the command, and the next input would skip the rest of its story.
    const stop = followStory()
    await refreshStory()
      .then(() => whenFrame(isStoryOver))
      .finally(stop)
  }
}

async function runStep(step: ScriptStep, isControl = false): Promise<void> {
  setLiveCues([...(isControl ? [] : useCues.getState().liveCues), cueOf(step)])
  if (step.isUnclosed) return print(`${textOf(playerText).unclosed(step.text)}\n`)
  pendingCaption = step.caption ?? ''
  isPendingControl = isControl
  releaseClip()
  // From the past, acting resumes by itself. Playing first could move the present while it seeks there.
  if (!usePlayback.getState().isPast) await commands.play()
  if (step.type === 'load') return commands.chaos(loadOf(step, textOf(playerText)))
  if (step.type === 'yaml') {
    for (const { message } of await commands.apply(step.text, file, false)) print(`${message}\n`)
    return
  }
  const stop = onNewTerminalOutput(({ text }) => print(text))
  // Output arrives with frames, which may be later than the exit code.
  await commands
    .exec(step.text)
    .then(() => whenTerminalIdle(undefined, (terminal) => terminal === 0))
    .finally(stop)
}

async function startOver(): Promise<void> {
  const { beforeActions } = useClip.getState()
  if (!beforeActions) return
  openView(homeView)
  await commands.startOver(beforeActions, true)
  forgetReaderActions()
  followPicture(true)
  await replay()
}

function print(text: string): void {
  const { liveCues } = useCues.getState()
  const last = liveCues.at(-1) ?? cueOf({ type: 'command', text: '' })
  const output = [{ atMs: 0, text: `${last.output[0]?.text ?? ''}${text}`.slice(-maxOutputLength) }]
  setLiveCues([...liveCues.slice(0, -1), { ...last, output }])
}
