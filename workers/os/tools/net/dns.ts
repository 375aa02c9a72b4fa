// nslookup and dig.
import { type Commands, choose } from '../../admin/command.ts'
import { askServers, candidates, dnsOf } from '../../net/name-lookup.ts'
import { tool } from '../context.ts'

const nslookup = tool({ usage: 'NAME [SERVER]', flags: 'type|query|querytype|q=', singleDash: true }, async (io) => {
  const { host } = io
  io.expectOperands(1, 2)
  choose('nslookup', { A: true }, (io.options.get('type') ?? 'A').toUpperCase())
  const [name = '', server = dnsOf(host).servers[0]] = io.operands
  const answer = await askServers(host, name, candidates(host, name), server)
  if (!answer.found && answer.reason !== 'no-such-name') {
    io.print(';; connection timed out; no servers could be reached\n')
    return 1
  }
  io.print(`Server:\t\t${server}\nAddress:\t${server}:53\n`)
  if (answer.found) io.print(answer.addresses.map((address) => `Name:\t${answer.name}\nAddress: ${address}\n`).join(''))
  else io.print(`** server can't find ${candidates(host, name)[0] ?? name}: NXDOMAIN\n`)
  return answer.found ? 0 : 1
})

const dig = tool({ usage: '[@SERVER] NAME [A] [+short] [+search]', harmless: '4' }, async (io) => {
  const { host, operands } = io
  for (const word of operands) {
    if (word.startsWith('+')) choose('dig', { '+short': true, '+search': true }, word)
    if (/^(AAAA|ANY|SRV|PTR|MX|NS|TXT|CNAME|SOA)$/i.test(word)) choose('dig', { A: true }, word)
  }
  const server = operands.find((word) => word.startsWith('@'))?.slice(1) ?? dnsOf(host).servers[0]
  const name = operands.find((word) => !/^([+@]|(A|IN)$)/i.test(word)) ?? '.'
  const names = operands.includes('+search') ? candidates(host, name) : [name.replace(/\.$/, '')]
  const answer = await askServers(host, name, names, server)
  if (!answer.found && answer.reason !== 'no-such-name') {
    io.print(';; communications error: timed out\n;; no servers could be reached')
    return 9
  }
  const addresses = answer.found ? answer.addresses : []
  if (operands.includes('+short')) return io.out(addresses.map((address) => `${address}\n`).join(''))
  const full = `${answer.name.replace(/\.$/, '')}.`
  const records = addresses.map((address) => `${full}\t30\tIN\tA\t${address}\n`).join('')
  return io.out(`
; <<>> DiG 9.18 <<>> ${host.args.join(' ')}
;; global options: +cmd
;; Got answer:
;; ->>HEADER<<- opcode: QUERY, status: ${answer.found ? 'NOERROR' : 'NXDOMAIN'}, id: ${host.random.below(65_536)}
;; flags: qr aa rd; QUERY: 1, ANSWER: ${addresses.length}, AUTHORITY: ${answer.found ? 0 : 1}, ADDITIONAL: 1

;; QUESTION SECTION:
;${full}\tIN\tA

${records === '' ? '' : `;; ANSWER SECTION:\n${records}\n`};; SERVER: ${server}#53(${server}) (UDP)
`)
})

export const commands: Commands = { dig, nslookup }
