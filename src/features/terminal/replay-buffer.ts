// A replay rebuilds each session, and would drop the lines that were entered meanwhile. They wait here until it has ended.
import { useConnection } from '../../state/cluster/connection.ts'

/** Typing is echoed up to the first Enter. Ctrl-C discards what waits. */
export function bufferDuringReplay(deliver: (data: string) => void): { type(data: string): void; dispose(): void } {
  const waiting: string[] = []
  return {
    type(data) {
      if (data === '\x03') waiting.length = 0
      if (waiting.length > 0 || (isReplaying() && /[\r\n]/.test(data))) waiting.push(data)
      else deliver(data)
    },
    dispose: useConnection.subscribe(() => {
      if (!isReplaying()) for (const data of waiting.splice(0)) deliver(data)
    }),
  }
}

function isReplaying(): boolean {
  const { connection, progress } = useConnection.getState()
  return progress !== undefined && (connection.phase === 'starting' || connection.phase === 'restarting')
}
