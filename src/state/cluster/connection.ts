// The state of the page's connection to the Web Worker that runs the cluster.
import { create } from 'zustand'

/** `interrupted`: the last page that opened the run ended without notice. `moved`: another tab has taken over the exam. */
export type StopReason = 'hung' | 'crashed' | 'interrupted' | 'canceled' | 'moved'

export type Connection =
  /** With `keepsPicture`, the page still shows the run that is being replaced. */
  | { readonly phase: 'starting'; readonly keepsPicture?: boolean }
  | { readonly phase: 'live' }
  /** The worker hung or crashed, and is restarting. */
  | { readonly phase: 'restarting'; readonly why: 'hung' | 'crashed' }
  /** The worker has restarted, and the notice about it is still shown. */
  | { readonly phase: 'restored' }
  /** There is no worker until the user decides how to continue. */
  | { readonly phase: 'failed'; readonly message: string; readonly why?: StopReason }

export const useConnection = create<{
  readonly connection: Connection
  /** How much of a saved run has been opened, 0 to 1; undefined for a new cluster. */
  readonly progress: number | undefined
  /** The worker has been silent for a few seconds. */
  readonly isSlow: boolean
}>(() => ({ connection: { phase: 'starting' }, progress: undefined, isSlow: false }))

export function reportSlowWorker(isSlow: boolean): void {
  useConnection.setState({ isSlow })
}

export function setConnection(connection: Connection): void {
  useConnection.setState({ connection })
}

/** Whether the frames shown are those of a boot or of a run's replay, and not yet of the cluster that the user gets. */
export function useIsOpening(): boolean {
  return useConnection(({ connection }) => connection.phase === 'starting' && !connection.keepsPicture)
}

export function reportOpeningProgress(progress: number | undefined): void {
  useConnection.setState({ progress })
}

/** The failure of a worker that never started, so that no input can be its cause. */
export const missingWorker = 'Failed to fetch the worker script'

/** Only an error's message leaves the worker. */
export function isWasmFailure(message: string): boolean {
  return message.includes('wasm-unsafe-eval')
}

export function lacksWasm({ connection }: { readonly connection: Connection }): boolean {
  return connection.phase === 'failed' && isWasmFailure(connection.message)
}
