// Like apiserver/pkg/cel/library/ip.go and cidr.go.

import type { Environment } from '@marcbachmann/cel-js'
import { containsIp, formatIp, type Ip, networkOf, parseStrictIp } from '../../lib/ip.ts'
import { addOnce } from './string-library.ts'
import { CelCidr, CelIp } from './value-types.ts'

export function addAddresses(environment: Environment): void {
  const add = (signature: string, handler: (...values: never[]) => unknown) => addOnce(environment, signature, handler)
  environment.registerType('net.IP', CelIp)
  environment.registerType('net.CIDR', CelCidr)
  environment.registerOperator('net.IP == net.IP', (a: CelIp, b: CelIp) => a.family === b.family && a.bits === b.bits)
  environment.registerOperator('net.CIDR == net.CIDR', (a: CelCidr, b: CelCidr) => textOf(a) === textOf(b))
  add('isIP(string): bool', (text: string) => parseIp(text) !== undefined)
  add('ip(string): net.IP', ipOf)
  add('string(net.IP): string', ({ text }: CelIp) => text)
  add('net.IP.family(): int', ({ family }: CelIp) => BigInt(family))
  add('net.IP.isUnspecified(): bool', ({ bits }: CelIp) => bits === 0n)
  add('net.IP.isLoopback(): bool', isLoopback)
  add('net.IP.isLinkLocalMulticast(): bool', isLinkLocalMulticast)
  add('net.IP.isLinkLocalUnicast(): bool', isLinkLocalUnicast)
  add('net.IP.isGlobalUnicast(): bool', isGlobalUnicast)
  add('isCIDR(string): bool', (text: string) => parseCidr(text) !== undefined)
  add('cidr(string): net.CIDR', cidrOf)
  add('string(net.CIDR): string', textOf)
  add('net.CIDR.containsIP(string): bool', (cidr: CelCidr, ip: string) => contains(cidr, ipOf(ip)))
  add('net.CIDR.containsIP(net.IP): bool', contains)
  add('net.CIDR.containsCIDR(string): bool', (cidr: CelCidr, other: string) => containsCidr(cidr, cidrOf(other)))
  add('net.CIDR.containsCIDR(net.CIDR): bool', containsCidr)
  add('net.CIDR.ip(): net.IP', ({ ip }: CelCidr) => ip)
  add('net.CIDR.prefixLength(): int', ({ prefix }: CelCidr) => BigInt(prefix))
  add('net.CIDR.masked(): net.CIDR', masked)
}

function ipOf(text: string): CelIp {
  const ip = parseIp(text)
  if (ip === undefined)
    throw new Error(
      `IP Address ${JSON.stringify(text)} parse error during conversion from string: ParseAddr(${JSON.stringify(text)}): unable to parse IP`,
    )
  return ip
}

function cidrOf(text: string): CelCidr {
  const cidr = parseCidr(text)
  if (cidr === undefined)
    throw new Error('network address parse error during conversion from string: invalid CIDR address')
  return cidr
}

/** Kubernetes rejects IPv4-mapped IPv6 addresses. */
function parseIp(text: string): CelIp | undefined {
  const ip = parseStrictIp(text)
  return ip && ip.address >> 32n !== 0xffffn ? new CelIp(text, ip.address, ip.bits === 32 ? 4 : 6) : undefined
}

function parseCidr(text: string): CelCidr | undefined {
  const [address = '', prefix = '', more] = text.split('/')
  const ip = parseIp(address)
  if (ip === undefined || more !== undefined || !/^(0|[1-9]\d{0,2})$/.test(prefix)) return undefined
  return Number(prefix) <= plainIp(ip).bits ? new CelCidr(ip, Number(prefix)) : undefined
}

function plainIp({ family, bits }: CelIp): Ip {
  return { bits: family === 4 ? 32 : 128, address: bits }
}

function contains({ ip, prefix }: CelCidr, other: CelIp): boolean {
  return containsIp({ ...plainIp(ip), prefix }, plainIp(other))
}

function containsCidr(cidr: CelCidr, other: CelCidr): boolean {
  return cidr.prefix <= other.prefix && contains(cidr, other.ip)
}

function masked({ ip, prefix }: CelCidr): CelCidr {
  const network = networkOf({ ...plainIp(ip), prefix })
  return new CelCidr(new CelIp(formatIp(network), network.address, ip.family), prefix)
}

function textOf({ ip, prefix }: CelCidr): string {
  return `${ip.text}/${prefix}`
}

function isLoopback({ bits, family }: CelIp): boolean {
  return family === 4 ? bits >> 24n === 127n : bits === 1n
}

function isLinkLocalMulticast({ bits, family }: CelIp): boolean {
  return family === 4 ? bits >> 8n === 0xe00000n : bits >> 112n === 0xff02n
}

function isLinkLocalUnicast({ bits, family }: CelIp): boolean {
  return family === 4 ? bits >> 16n === 0xa9fen : bits >> 118n === 0x3fan
}

function isGlobalUnicast(ip: CelIp): boolean {
  const { bits, family } = ip
  const isMulticast = family === 4 ? bits >> 28n === 0xen : bits >> 120n === 0xffn
  if (bits === 0n || isMulticast || isLoopback(ip) || isLinkLocalUnicast(ip)) return false
  return !(family === 4 && bits === 0xffffffffn)
}
