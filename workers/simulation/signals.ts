// Linux signals, named without the SIG prefix.

/** In numeric order, from 1. */
export const signalNames: readonly string[] =
  'HUP INT QUIT ILL TRAP ABRT BUS FPE KILL USR1 SEGV USR2 PIPE ALRM TERM STKFLT CHLD CONT STOP TSTP TTIN TTOU URG XCPU XFSZ VTALRM PROF WINCH IO PWR SYS'.split(
    ' ',
  )

/** Accepts `9`, `kill` and `SIGKILL`. Signal `0` only tests that a process can be signaled. */
export function parseSignal(text: string): string | undefined {
  if (/^\d+$/.test(text)) return text === '0' ? text : signalNames[Number(text) - 1]
  return signalNames.find((name) => name === text.toUpperCase().replace(/^SIG/, ''))
}

export function defaultAction(signal: string): 'terminate' | 'stop' | 'ignore' {
  if (['STOP', 'TSTP', 'TTIN', 'TTOU'].includes(signal)) return 'stop'
  return ['0', 'CHLD', 'CONT', 'URG', 'WINCH'].includes(signal) ? 'ignore' : 'terminate'
}
