// tini and dumb-init, which Dockerfiles put in front of `node` so that it is not process 1.
import { attempt, ErrnoError } from '../os/fs/errno.ts'
import type { Program } from '../simulation/host.ts'
import { reportNoEffect } from '../simulation/unsupported.ts'
import { runChild } from './run-child.ts'

export const tini: Program = async (host) => {
  const { args, calledAs, stdio } = host
  const start =
    args[0]?.startsWith('-') && args.includes('--')
      ? args.indexOf('--') + 1
      : args.findIndex((word) => !word.startsWith('-'))
  if (args[start] === undefined) {
    stdio.error(`${[calledAs, ...args].join(' ')}: no program to run\nUsage: ${calledAs} [OPTIONS] -- PROGRAM [ARGS]\n`)
    return 1
  }
  for (const option of args.slice(0, start)) if (/^--?\w/.test(option)) reportNoEffect(host, `${calledAs} ${option}`)
  const running = attempt(() => runChild(host, args.slice(start), {}, ['TERM', 'INT', 'HUP', 'QUIT', 'USR1', 'USR2']))
  if (!(running instanceof ErrnoError)) return (await running).code
  stdio.error(`[FATAL ${calledAs}] exec ${args[start]} failed: ${running.message}\n`)
  return running.code === 'ENOENT' ? 127 : 126
}
