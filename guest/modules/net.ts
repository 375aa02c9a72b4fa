// The network carries whole messages, so there are no raw sockets.
import { missingMembers } from '../core/system.ts'

const isIPv4 = (text: string): boolean => /^((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\.){4}$/.test(`${text}.`)

function isIPv6(text: string): boolean {
  const halves = `${text}`.replace(/(?<=:)[\d.]{7,}$/, (last) => (isIPv4(last) ? '0:0' : last)).split('::')
  const groups = halves.flatMap((half) => (half === '' ? [] : half.split(':')))
  return (
    groups.every((group) => /^[\da-f]{1,4}$/i.test(group)) &&
    (halves.length === 1 ? groups.length === 8 : halves.length === 2 && groups.length < 8)
  )
}

export default {
  ...missingMembers('net', 'BlockList Server Socket connect createConnection createServer'),
  isIP: (text: string): number => (isIPv4(text) ? 4 : isIPv6(text) ? 6 : 0),
  isIPv4,
  isIPv6,
}
