// clear, tput and tty, for an xterm.
import { type Commands, unsupported } from '../../admin/command.ts'
import { tool } from '../context.ts'

const clearScreen = '\x1b[H\x1b[2J\x1b[3J'

const sequences: ReadonlyMap<string, string> = new Map(
  Object.entries({
    blink: '\x1b[5m',
    bold: '\x1b[1m',
    civis: '\x1b[?25l',
    clear: clearScreen,
    cnorm: '\x1b[?12l\x1b[?25h',
    colors: '256\n',
    dim: '\x1b[2m',
    el: '\x1b[K',
    rev: '\x1b[7m',
    rmso: '\x1b[27m',
    rmul: '\x1b[24m',
    sgr0: '\x1b[m',
    smso: '\x1b[7m',
    smul: '\x1b[4m',
  }),
)

const tput = tool({ usage: 'CAPABILITY [PARAMETER]', harmless: 'T=', failureCode: 2 }, (io) => {
  io.expectOperands(1, 2)
  const [name = '', parameter] = io.operands
  if (name === 'cols') return io.print(io.host.env['COLUMNS'] ?? '80')
  if (name === 'lines') return io.print(io.host.env['LINES'] ?? '24')
  if (name === 'setaf' || name === 'setab') {
    const [color, base] = [Number(parameter) || 0, name === 'setaf' ? 30 : 40]
    return io.out(`\x1b[${color < 8 ? base + color : color < 16 ? base + 52 + color : `${base + 8};5;${color}`}m`)
  }
  const sequence = sequences.get(name)
  if (sequence === undefined)
    throw unsupported('tput', `'${name}'`, [...sequences.keys(), 'cols', 'lines', 'setab', 'setaf'])
  io.out(sequence)
})

const tty = tool({ flags: 's|silent|quiet', failureCode: 2 }, (io) => {
  const { isTerminal } = io.host.stdio
  if (!io.options.has('s')) io.print(isTerminal ? '/dev/pts/0' : 'not a tty')
  return isTerminal ? 0 : 1
})

export const commands: Commands = {
  clear: tool({ flags: 'x' }, (io) => io.out(io.options.has('x') ? '\x1b[H\x1b[2J' : clearScreen)),
  tput,
  tty,
}
