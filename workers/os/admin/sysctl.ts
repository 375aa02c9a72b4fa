// sysctl: reads and writes /proc/sys.
import { attempt, ErrnoError } from '../fs/errno.ts'
import { configLines } from '../kernel/config-files.ts'
import { parameterFiles } from '../kernel/parameters.ts'
import { type Commands, command, Failure, type Invocation } from './command.ts'

const pathOf = (name: string): string => `/proc/sys/${name.replaceAll('.', '/')}`

function exists({ fs, options, warn }: Invocation, name: string): boolean {
  if (fs.access(pathOf(name))) return true
  if (!options.has('e')) warn(`sysctl: cannot stat ${pathOf(name)}: No such file or directory`)
  return false
}

function show(invocation: Invocation, name: string): void {
  const { fs, options, print } = invocation
  if (!exists(invocation, name)) return
  const value = fs.tryRead(pathOf(name))?.trimEnd()
  if (value !== undefined)
    print(options.has('n') ? value : options.has('N') ? name : `${name.replaceAll('/', '.')} = ${value}`)
  else for (const child of fs.readdir(pathOf(name))) show(invocation, name ? `${name}.${child}` : child)
}

function assign(invocation: Invocation, setting: string): void {
  const { fs, options, warn } = invocation
  const [, optional, name, value = ''] = /^(-?)([^=\s]+)\s*=\s*(.*)$/.exec(setting) ?? []
  if (name === undefined) return warn(`sysctl: "${setting}" must be of the form name=value`)
  if (optional ? !fs.access(pathOf(name)) : !exists(invocation, name)) return
  const error = attempt(() => fs.writeFile(pathOf(name), `${value}\n`))
  if (error instanceof ErrnoError)
    return warn(
      error.code === 'EACCES'
        ? `sysctl: permission denied on key "${name}"`
        : `sysctl: setting key "${name}": ${error.message}`,
    )
  if (!options.has('q')) show(invocation, name)
}

const sysctl = command(
  { usage: '[NAME[=VALUE]]...', flags: 'a|A|all e|ignore n|values N|names q|quiet w|write p|f|load=? system' },
  (invocation) => {
    const { fs, options, operands, print, warn } = invocation
    if (options.has('a')) return show(invocation, '')
    if (options.has('system', 'p')) {
      const named = [...options.all('p').filter(Boolean), ...operands]
      const files = options.has('system') ? parameterFiles(fs) : named.length > 0 ? named : ['/etc/sysctl.conf']
      if (options.has('system') && !options.has('q')) print(...files.map((path) => `* Applying ${path} ...`))
      for (const path of files) {
        const text = attempt(() => fs.readFile(path))
        if (text instanceof ErrnoError) warn(`sysctl: cannot open "${path}": ${text.message}`)
        else for (const line of configLines(text)) assign(invocation, line)
      }
      return
    }
    if (operands.length === 0)
      throw new Failure("sysctl: no variables specified\nTry `sysctl --help' for more information.")
    for (const operand of operands) (options.has('w') || operand.includes('=') ? assign : show)(invocation, operand)
  },
)

export const commands: Commands = { sysctl }
