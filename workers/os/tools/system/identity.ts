// What a machine or container says about itself: uname, hostname, which and whereis.
import type { Commands } from '../../admin/command.ts'
import { defaultPath, findInPath } from '../../fs/executable.ts'
import { tool } from '../context.ts'

const uname = tool(
  {
    flags:
      'a|all s|kernel-name n|nodename r|kernel-release v|kernel-version m|machine p|processor i|hardware-platform o|operating-system',
  },
  (io) => {
    const fields = {
      s: 'Linux',
      n: io.host.hostname,
      r: io.fs.tryRead('/proc/sys/kernel/osrelease')?.trim() ?? '6.12.48-amd64',
      v: '#1 SMP PREEMPT_DYNAMIC',
      m: 'x86_64',
      p: 'unknown',
      i: 'unknown',
      o: 'GNU/Linux',
    }
    const shown = Object.entries(fields).filter(([letter, value]) =>
      io.options.has('a') ? value !== 'unknown' : io.options.has(letter),
    )
    io.print(shown.map(([, value]) => value).join(' ') || fields.s)
  },
)

const hostname = tool(
  { usage: '[NAME]', flags: 'i|ip-address I|all-ip-addresses s|short d|domain f|fqdn|long F|file=' },
  async (io) => {
    const { host, options } = io
    io.expectOperands(0, 1)
    const file = options.get('F')
    const wanted = file === undefined ? io.operands[0] : (await io.mustRead(file)).trim()
    if (wanted !== undefined) {
      if (!io.fs.can('SYS_ADMIN'))
        throw io.failure(
          io.isBusybox ? 'sethostname: Operation not permitted' : 'you must be root to change the host name',
        )
      if (!/^[a-z\d][a-z\d.-]{0,63}$/i.test(wanted)) throw io.failure('the specified hostname is invalid')
      return host.kernel.setHostname(wanted)
    }
    const entries = (io.fs.tryRead('/etc/hosts') ?? '').split('\n').map((line) => line.replace(/#.*/, '').split(/\s+/))
    const full = entries.find((names) => names.includes(host.hostname, 1))?.[1] ?? host.hostname
    const responses = {
      i: host.address,
      I: `${host.address} `,
      s: host.hostname.replace(/\..*/, ''),
      d: full.replace(/^[^.]*\.?/, ''),
      f: full,
    }
    const asked = options.last('i', 'I', 's', 'd', 'f')
    io.print(asked ? responses[asked] : host.hostname)
  },
)

const which = tool({ usage: 'COMMAND...', flags: 'a s', failureCode: 2 }, (io) => {
  const { fs, options } = io
  const directories = (io.host.env['PATH'] ?? defaultPath).split(':')
  let code = io.operands.length > 0 ? 0 : 1
  for (const name of io.operands) {
    const found = name.includes('/')
      ? [name].filter((path) => fs.tryStat(path)?.type === 'file' && fs.access(path, 'x'))
      : directories.flatMap((directory) => findInPath(fs, name, directory) ?? [])
    if (found.length === 0) code = 1
    if (!options.has('s')) for (const path of options.has('a') ? found : found.slice(0, 1)) io.print(path)
  }
  return code
})

/** Machines have no manuals or sources, so `-b` changes nothing. */
const whereis = tool({ usage: 'NAME...', harmless: 'b' }, (io) => {
  if (io.operands.length === 0) throw io.usageFailure('not enough arguments')
  const standard =
    '/usr/bin:/usr/sbin:/usr/lib:/etc:/usr/local/bin:/usr/local/sbin:/usr/local/etc:/usr/libexec:/usr/share'
  // /bin and /sbin are links into /usr.
  const directories = new Set(
    `${standard}:${io.host.env['PATH'] ?? ''}`.split(':').filter((path) => !/^(\/s?bin)?$/.test(path)),
  )
  for (const operand of io.operands) {
    const name = operand.slice(operand.lastIndexOf('/') + 1)
    const paths = [...directories].map((directory) => `${directory}/${name}`)
    io.print([`${name}:`, ...paths.filter((path) => name !== '' && io.fs.tryStat(path))].join(' '))
  }
})

export const commands: Commands = {
  arch: tool({}, (io) => io.print('x86_64')),
  hostname,
  uname,
  uuidgen: tool({ harmless: 'r|random' }, (io) => {
    const { choices, random } = io.host
    io.print(choices.choose('uid', 'uuidgen', random.uuid()))
  }),
  whereis,
  which,
}
