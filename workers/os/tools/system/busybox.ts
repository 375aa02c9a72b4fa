// busybox: runs one of its applets, or lists them.
import { type Commands, execute } from '../../admin/command.ts'
import { tool } from '../context.ts'

const version = 'BusyBox v1.37.0 multi-call binary.'

const busybox = tool({ usage: '[APPLET [ARG]...]', flags: 'list', stopAtOperand: true }, (io) => {
  const [applet, ...args] = io.operands
  if (applet !== undefined)
    return execute(io.host, [`/bin/${applet}`, ...args], {}, () => io.failure(`${applet}: applet not found`, 127))
  const applets = io.fs.readdir('/bin').filter((name) => name !== 'busybox')
  return io.print(
    io.options.has('list') ? applets.join('\n') : `${version}\n\nCurrently defined functions:\n\t${applets.join(', ')}`,
  )
})

export const commands: Commands = { busybox }
