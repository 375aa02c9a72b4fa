// ip: shows and changes the links, addresses and routes of a machine. In a pod it only shows them.
import { ipv4Range } from '#workers/lib/ip.ts'
import { inRange, ipRange, subnetOf } from '#workers/simulation/net/ip-range.ts'
import type { Link, NetworkStack } from '#workers/simulation/net/network-stack.ts'
import { type Commands, command, Failure, type Invocation, unsupported } from '../../admin/command.ts'
import { adminStack, noteEdit } from './access.ts'
import { describeLink, describeRoute, type NetworkView, viewOf } from './ip-view.ts'

const supported = ['address show|add|del', 'link show|set|add|del', 'route show|get|add|replace|del']
const rtnetlink = (text: string) => new Failure(`RTNETLINK answers: ${text}`, 2)

/** Words in pairs such as `dev eth0`, and the others. */
type Words = { readonly named: Readonly<Record<string, string | undefined>>; readonly rest: readonly string[] }

function readWords(words: readonly string[], keys: readonly string[]): Words {
  const named: Record<string, string> = {}
  const rest: string[] = []
  for (let i = 0; i < words.length; i++) {
    const word = words[i] ?? ''
    if (keys.includes(word) && i + 1 < words.length) named[word] = words[++i] ?? ''
    else rest.push(word)
  }
  return { named, rest }
}

function prefixOf(text: string): string {
  const cidr = text === 'default' ? '0.0.0.0/0' : text.includes('/') ? text : `${text}/32`
  if (!ipv4Range(cidr)) throw new Failure(`Error: any valid prefix is expected rather than "${text}".`)
  return cidr
}

function linkOf(stack: NetworkStack, name = ''): Link {
  const link = stack.links.get(name) ?? [...stack.pods.values()].find((veth) => veth.name === name)
  if (!link) throw new Failure(`Cannot find device "${name}"`)
  return link
}

function show({ options, print }: Invocation, view: NetworkView, object: string, words: readonly string[]): boolean {
  const { named, rest } = readWords(words, object === 'route' ? ['dev'] : ['dev', 'type', 'master'])
  if (rest.length > 1) return false
  if (object === 'route') {
    const to = rest[0] && prefixOf(rest[0])
    const routes = view.routes.filter(
      (route) => (to ?? route.to) === route.to && (named['dev'] ?? route.dev) === route.dev,
    )
    print(...routes.map(describeRoute))
    return true
  }
  const name = named['dev'] ?? rest[0]
  const links = view.links.filter(
    (link) =>
      (name ?? link.name) === link.name &&
      (named['type'] ?? link.kind) === link.kind &&
      (named['master'] ?? link.master) === link.master,
  )
  if (name && links.length === 0) throw new Failure(`Device "${name}" does not exist.`)
  print(...links.flatMap((link) => describeLink(options, link, object === 'address')))
  return true
}

function showRouteTo({ host, fs, print }: Invocation, view: NetworkView, text = ''): void {
  const [ip = ''] = prefixOf(text).split('/')
  const own = view.links.find(({ cidrs }) => cidrs.some((cidr) => cidr.startsWith(`${ip}/`)))
  const uid = `uid ${fs.credentials.uid} `
  if (own) return print(`local ${ip} dev lo table local src ${ip} ${uid}`, '    cache <local> ')
  const [route] = view.routes
    .filter(({ to }) => inRange(ip, ipRange(to)))
    .sort((a, b) => ipRange(b.to).prefix - ipRange(a.to).prefix)
  if (!route?.dev) throw rtnetlink(route ? 'Invalid argument' : 'Network is unreachable')
  const { stack } = host.kernel
  const source = host.address === stack.address ? stack.sourceFor(ip) : host.address
  print(`${ip} ${route.via ? `via ${route.via} ` : ''}dev ${route.dev} src ${source} ${uid}`, '    cache ')
}

/** These return false if they do not understand the words. */
function changeRoute(stack: NetworkStack, verb: string, words: readonly string[]): boolean {
  const {
    named: { via, dev },
    rest,
  } = readWords(words, ['via', 'dev'])
  const isBlackhole = rest[0] === 'blackhole'
  const [destination, extra] = rest.filter((word) => word !== 'blackhole' && word !== 'onlink')
  if (destination === undefined || extra !== undefined || verb === 'set') return false
  const to = prefixOf(destination)
  if (subnetOf(to) !== to) throw new Failure('Error: Invalid prefix for given prefix length.', 2)
  const existing = stack.routes.find((route) => route.to === to)
  if (verb === 'delete') {
    if (!existing || (via ?? existing.via) !== existing.via || (dev ?? existing.dev) !== existing.dev)
      throw rtnetlink('No such process')
    stack.removeRoutes((route) => route === existing)
    return true
  }
  if (existing && verb === 'add') throw rtnetlink('File exists')
  if (via !== undefined) prefixOf(via)
  const onLink = stack.routes.find((route) => via !== undefined && !route.via && inRange(via, route))
  if (via !== undefined && !onLink && !rest.includes('onlink'))
    throw new Failure('Error: Nexthop has invalid gateway.', 2)
  const device = isBlackhole ? '' : dev === undefined ? onLink?.dev : linkOf(stack, dev).name
  if (device === undefined) throw rtnetlink('No such device')
  const attributes = rest.includes('onlink') ? 'onlink' : via || isBlackhole ? '' : 'scope link'
  stack.addRoute({ to, dev: device, ...(via && { via }), attributes })
  return true
}

function changeAddress({ host }: Invocation, stack: NetworkStack, verb: string, words: readonly string[]): boolean {
  const { named, rest } = readWords(words, ['dev'])
  if (rest.length !== 1 || !named['dev'] || (verb !== 'add' && verb !== 'delete')) return false
  const cidr = prefixOf(rest[0] ?? '')
  const [ip = ''] = cidr.split('/')
  const { name, kind } = linkOf(stack, named['dev'])
  if (stack.addresses.has(ip) === (verb === 'add'))
    throw new Failure(`Error: ipv4: ${verb === 'add' ? 'Address already assigned' : 'Address not found'}.`, 2)
  if (ip === stack.address || ip === '127.0.0.1') throw unsupported('ip', "removing the machine's primary address")
  if (verb === 'delete') {
    stack.addresses.delete(ip)
    stack.removeRoutes(({ attributes }) => attributes?.endsWith(` src ${ip}`) === true)
  } else if (stack.routes.some(({ to }) => to === subnetOf(cidr))) stack.addresses.set(ip, { cidr, dev: name })
  else stack.addAddress(cidr, name)
  const isTaken = host.kernel.machine.network.machineAt(ip) !== undefined
  if (kind === 'ether' && (verb === 'delete' || !isTaken)) host.kernel.announce(ip, verb === 'add')
  return true
}

function changeLink(stack: NetworkStack, verb: string, words: readonly string[]): boolean {
  const { named, rest } = readWords(words, ['dev', 'name', 'type'])
  const [name = '', state, extra] = [named['dev'] ?? named['name'] ?? [], ...rest].flat()
  const kind = named['type']
  if (extra !== undefined || (verb === 'set') !== (state === 'up' || state === 'down') || verb === 'replace')
    return false
  if (verb === 'add') {
    if (kind !== 'dummy' && kind !== 'bridge')
      throw unsupported('ip', `the link type '${kind ?? ''}'`, ['bridge', 'dummy'])
    if (stack.links.has(name)) throw rtnetlink('File exists')
    stack.addLink({ name, kind, isUp: false })
    return true
  }
  const link = linkOf(stack, name)
  if (verb === 'delete' && (link.kind === 'ether' || link.kind === 'loopback'))
    throw rtnetlink('Operation not supported')
  if (link.kind === 'loopback' && state === 'down') throw unsupported('ip', 'taking lo down')
  link.isUp = state === 'up'
  if (verb === 'set') return true
  stack.links.delete(name)
  stack.removeRoutes(({ dev }) => dev === name)
  for (const [ip, { dev }] of stack.addresses) if (dev === name) stack.addresses.delete(ip)
  for (const veth of stack.pods.values()) if (veth.master === name) veth.isUp = false
  return true
}

const ip = command(
  {
    usage: '{ address | link | route } [COMMAND]',
    flags: '4 f|family= o|oneline br|brief d|details',
    harmless: 'c|color',
    singleDash: true,
  },
  (invocation) => {
    const { host, options, operands } = invocation
    const [word = '?', given = 'show', ...words] = operands
    const object = ['address', 'link', 'route'].find((one) => one.startsWith(word))
    const verb = ['show', 'list', 'ls', 'add', 'delete', 'get', 'replace', 'set'].find((one) => one.startsWith(given))
    const failure = unsupported('ip', `'${host.args.join(' ')}'`, supported)
    if (!object || !verb || (options.get('f') ?? 'inet') !== 'inet') throw failure
    if (verb === 'get' && object === 'route' && words.length === 1)
      return showRouteTo(invocation, viewOf(host), words[0])
    if (/^(show|list|ls|get)$/.test(verb)) {
      if (verb === 'get' || !show(invocation, viewOf(host), object, words)) throw failure
      return
    }
    const stack = adminStack(invocation, 'RTNETLINK answers: Operation not permitted', 2)
    const isDone =
      object === 'route'
        ? changeRoute(stack, verb, words)
        : object === 'link'
          ? changeLink(stack, verb, words)
          : changeAddress(invocation, stack, verb, words)
    if (!isDone) throw failure
    noteEdit(stack)
  },
)

export const commands: Commands = { ip }
