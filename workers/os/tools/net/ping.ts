// ping.
import type { Commands } from '../../admin/command.ts'
import { tool } from '../context.ts'

const ping = tool({ usage: 'HOST', flags: 'c= W= w= i= q' }, (io) => {
  throw io.failure('ICMP is not supported in this simulation. Use curl, wget or nc -z.')
})

export const commands: Commands = { ping }
