// The cluster for scripts in the browser's console, and for the benchmark: `await wheelhouse.exec('kubectl get pods')`.
import { chaos, exec, pause, play, seek, setSpeed, step } from './commands.ts'
import { afterTypedAhead } from './typed-ahead.ts'

const execInOrder: typeof exec = (line, terminal = 0) => afterTypedAhead(terminal, () => exec(line, terminal))
const scripting = { chaos, exec: execInOrder, pause, play, seek, setSpeed, step }

declare global {
  interface Window {
    wheelhouse?: typeof scripting
  }
}

export function offerScripting(): void {
  window.wheelhouse = scripting
}
