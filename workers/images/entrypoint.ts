// Entrypoint scripts of official images: they prepare something and then run the command they are given.
import { attempt, ErrnoError } from '../os/fs/errno.ts'
import type { Behaviour } from './behaviour.ts'

/** `docker-entrypoint.sh COMMAND …`: runs the command. */
export const runCommandLine: Behaviour = (argv) => async (host) => {
  const running = attempt(() => host.processes.replace(argv.slice(1)))
  if (!(running instanceof ErrnoError)) return running
  host.stdio.stderr(
    `${argv[0]}: line 12: exec: ${argv[1] ?? ''}: ${running.code === 'ENOENT' ? 'not found' : running.message}\n`,
  )
  return running.code === 'ENOENT' ? 127 : 126
}

/** Like the scripts of the database images: a command line that starts with an option is the server's. */
export function serverEntrypoint(server: string): Behaviour {
  return ([script = '', ...words], context) =>
    runCommandLine([script, ...(/^-|\.conf$/.test(words[0] ?? '') ? [server] : []), ...words], context)
}
