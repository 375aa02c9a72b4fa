// What the benchmarks and the browser tests call in the page.
interface Window {
  /** The scripting API from src/bridge/scripting.ts. */
  wheelhouse: {
    chaos(fault: { readonly type: string; readonly [field: string]: unknown }): Promise<void>
    exec(line: string, terminal?: number): Promise<number>
    now(): number
    pause(): Promise<void>
    play(): Promise<void>
    /** Seeks to a time in virtual ms. */
    seek(atMs: number): Promise<number>
    setSpeed(speed: number | 'story'): Promise<void>
    show(view: string): Promise<void>
    step(): Promise<boolean>
  }
}
