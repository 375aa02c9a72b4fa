// BusyBox's httpd applet: serves the static files of a directory, in the background unless -f is given.
import { notSupported } from '../../apimachinery/not-supported.ts'
import { getopt, OptionError, type Options } from '../../lib/flags/getopt.ts'
import type { Host } from '../../simulation/host.ts'
import { NetworkError } from '../../simulation/network-error.ts'
import type { Behavior } from '../behavior.ts'
import { serveSite } from '../http-server.ts'

const optionSpec = { flags: 'f p= h=', unsupported: 'c= d= e= i m= r= u= v' }

export const busyboxHttpd: Behavior = (argv) => async (host) => {
  const fail = (message: string): never => {
    host.stdio.error(`httpd: ${message}\n`)
    return host.exit(1)
  }
  const options = parse(argv.slice(1), fail)
  const home = options.get('h') ?? '.'
  if (!host.fs.access(home)) fail(`can't change directory to '${home}': No such file or directory`)
  const address = options.get('p') ?? '80'
  const port = Number(/^(?:0\.0\.0\.0:)?(\d+)$/.exec(address)?.[1])
  if (!(port > 0 && port < 65_536)) fail(notSupported(`-p ${address}`, 'give a port number'))

  const isForeground = options.has('f')
  const error = isForeground ? listen(host, port, home) : await daemonize(host, port, home)
  if (error) fail(`bind: ${error}`)
  if (isForeground) await host.signal().wait()
  return 0
}

function parse(args: readonly string[], fail: (message: string) => never): Options {
  try {
    return getopt(args, optionSpec)
  } catch (error) {
    if (error instanceof OptionError) return fail(error.message)
    throw error
  }
}

/** Returns the reason if the port cannot be bound. */
function listen(host: Host, port: number, documentRoot: string): string | undefined {
  try {
    serveSite(host, {
      port,
      documentRoot,
      server: 'busybox httpd',
      files: () => host.fs,
      errorPage: (status, text) =>
        `<HTML><HEAD><TITLE>${status} ${text}</TITLE></HEAD>\n<BODY><H1>${status} ${text}</H1>\n</BODY></HTML>\n`,
      accessLog: () => '',
    })
    return undefined
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error
    return error.code === 'denied' ? 'Permission denied' : 'Address already in use'
  }
}

/** Listens in a process that outlives this one. Resolves when the port is bound, or with the reason why it is not. */
async function daemonize(host: Host, port: number, documentRoot: string): Promise<string | undefined> {
  const bound = host.signal()
  let error: string | undefined
  const daemon = async (child: Host): Promise<void> => {
    error = listen(child, port, documentRoot)
    bound.notify()
    if (!error) await child.signal().wait()
  }
  host.processes.run('httpd', daemon, { args: host.args, detached: true })
  await bound.wait()
  return error
}
