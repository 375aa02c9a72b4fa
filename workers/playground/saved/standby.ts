// Opens a run whose end is not known yet: it replays toward the latest guess, so that little is left when the end is known.
import type { Recording } from '../../contract/recording.ts'
import type { Playground } from '../playground.ts'
import { beginReplay, type OpenedRun, reopenRun } from './reopen-run.ts'
import type { Replay } from './replay.ts'
import type { RunDriver } from './run-driver.ts'

type Target = { readonly recording: Recording; readonly isFinal: boolean }

const standbys = new WeakMap<Playground, Standby>()

export function standBy(playground: Playground, recording: Recording, isFinal: boolean): void {
  const standby = standbys.get(playground) ?? new Standby({ recording, isFinal })
  standbys.set(playground, standby)
  playground.openRun = (_, driver) => standby.open(driver)
  standby.moveTo({ recording, isFinal })
}

class Standby {
  #target: Target
  #wake: (() => void) | undefined

  constructor(target: Target) {
    this.#target = target
  }

  moveTo(target: Target): void {
    if (!this.#target.isFinal) this.#target = target
    this.#wake?.()
  }

  async open(driver: RunDriver): Promise<OpenedRun> {
    let replay: Replay | undefined
    while (!this.#target.isFinal) {
      const { recording } = this.#target
      const moved = new Promise<void>((resolve) => (this.#wake = resolve))
      replay = await beginReplay(recording, driver, replay)
      await replay.advance(recording.inputs.length, recording.untilMs, () => this.#target.recording !== recording)
      await moved
    }
    return reopenRun(this.#target.recording, driver, replay)
  }
}
