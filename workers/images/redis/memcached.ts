// memcached: it listens, and keeps keys with the commands of the Redis model.
import { getopt, OptionError, type Options } from '../../lib/flags/getopt.ts'
import type { Host } from '../../simulation/host.ts'
import type { Behavior } from '../behavior.ts'
import { bind } from '../bind.ts'
import { stopOnTerminate } from '../serve.ts'
import { exitWith, isPort, reportUnapplied } from '../server-flags.ts'
import { imageVersion } from '../version.ts'
import { execute, showReply, type Values } from './commands.ts'

const optionSpec = {
  flags: `port|p= listen|l= version|V udp-port|U= unix-socket|s= unix-mask|a= enable-shutdown|A daemon|d enable-coredumps|r user|u=
    memory-limit|m= disable-evictions|M conn-limit|c= lock-memory|k verbose|v pidfile|P= slab-growth-factor|f= slab-min-size|n=
    enable-largepages|L D= threads|t= max-reqs-per-event|R= disable-cas|C listen-backlog|b= protocol|B= max-item-size|I= enable-sasl|S
    disable-flush-all|F disable-dumping|X disable-watch|W auth-file|Y= memory-file|e= enable-ssl|Z extended|o= napi-ids|napi_ids|N=`,
  unsupported: 'help|h license|i',
}

function parse(host: Host, argv: readonly string[]): Options {
  try {
    return getopt(argv.slice(1), optionSpec)
  } catch (error) {
    if (!(error instanceof OptionError)) throw error
    return exitWith(host, `memcached: ${error.message}\nIllegal argument "?"`)
  }
}

export const memcached: Behavior = (argv, context) => async (host) => {
  const options = parse(host, argv)
  if (options.has('V')) return host.stdio.stdout(`memcached ${imageVersion(context, '1.6.39')}\n`)
  const values: Values = new Map(host.resume('memcached', () => [...values]))
  stopOnTerminate(host)
  const names = options.given.map(([name]) => name).filter((name) => name !== 'port' && name !== 'listen')
  reportUnapplied(host, names)
  for (const place of (options.all('l').join(',') || '*').split(',')) {
    const [, address = place, port = options.get('p') ?? '11211'] = /^([^:]+):(\d+)$/.exec(place) ?? []
    const listeners = isPort(port)
      ? await bind(host, { port: Number(port), addresses: [address] }, (exchange) => {
          const { line } = exchange.request
          exchange.respond({ line: /^\s*(quit\s*)?$/.test(line) ? '' : showReply(execute(values, line, false), false) })
        })
      : 'Invalid argument'
    if (typeof listeners === 'string') exitWith(host, `failed to listen on TCP port ${port}: ${listeners}`, 71)
  }
  await host.signal().wait()
  return 0
}
