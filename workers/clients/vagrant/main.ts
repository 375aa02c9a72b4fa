// vagrant, with the VirtualBox provider. See docs/building-clusters.md for the Ruby that it reads.
import { choose, command, Failure, type Invocation, unsupported } from '../../os/admin/command.ts'
import { dirname } from '../../os/fs/path.ts'
import type { Host, Program } from '../../simulation/host.ts'
import type { Hypervisor } from './hypervisor.ts'
import { Machine } from './machine.ts'
import { RubyError } from './ruby/ruby-error.ts'
import { readVagrantfile } from './vagrantfile.ts'

type Verb = {
  readonly flags?: string
  readonly harmless?: string
  /** `machines` are those that the operands name, or all. */
  readonly run: (machines: readonly Machine[], invocation: Invocation) => unknown
}

function readMachines(invocation: Invocation, hypervisor: Hypervisor): Machine[] {
  const { fs, host, operands, print } = invocation
  let root = fs.realpath(host.env['VAGRANT_CWD'] ?? '.')
  while (!fs.access(`${root}/Vagrantfile`)) {
    if (root === '/')
      throw new Failure(
        'A Vagrant environment is required to run this command. Change to a directory with a Vagrantfile and try again.',
      )
    root = dirname(root)
  }
  const path = `${root}/Vagrantfile`
  const source = fs.readFile(path)
  try {
    const all = readVagrantfile(source, host.env, print).map(
      (config) => new Machine(invocation, hypervisor, root, config),
    )
    const named = operands.map((name) => {
      const found = all.find(({ config }) => config.name === name)
      if (found) return found
      throw new Failure(`The machine with the name '${name}' was not found configured for this Vagrant environment.`)
    })
    return named.length > 0 ? named : all
  } catch (error) {
    if (!(error instanceof RubyError)) throw error
    const text = source.split('\n')[error.line - 1]?.trim()
    throw new Failure(
      `There was an error loading a Vagrantfile.\n\n${path}:${error.line}: ${error.message}${text ? `\n  ${text}` : ''}`,
    )
  }
}

async function up(
  machines: readonly Machine[],
  { options, operands, print }: Invocation,
  reloads: boolean,
): Promise<void> {
  const provider = options.get('provider') ?? 'virtualbox'
  if (provider !== 'virtualbox') throw unsupported('vagrant', `the provider '${provider}'`, ['virtualbox'])
  const wanted = machines.filter((one) =>
    reloads ? one.state !== 'not created' : operands.length > 0 || one.config.isAutostarted,
  )
  for (const machine of wanted) machine.validate()
  if (!reloads)
    print(...wanted.map(({ config }) => `Bringing machine '${config.name}' up with 'virtualbox' provider...`))
  for (const machine of wanted) {
    if (reloads) machine.halt()
    await machine.up(options.has('no-provision') ? false : options.has('provision') || undefined)
  }
}

/** Reads lines of input one by one; undefined at its end. */
function lineReader(host: Host): () => Promise<string | undefined> {
  const arrived = host.signal()
  let [text, isOver, isReading] = ['', false, false]
  return async () => {
    if (!isReading)
      host.stdio.onStdin((piece) => {
        text += piece ?? ''
        isOver = piece === undefined
        arrived.notify()
      })
    isReading = true
    while (!isOver && !text.includes('\n')) await arrived.wait()
    const [line] = /^.*\n/.exec(text) ?? []
    text = text.slice(line?.length)
    return line
  }
}

const verbs: Readonly<Record<string, Verb>> = {
  up: {
    flags: 'provision no-provision provider=',
    harmless: 'no-parallel no-color',
    run: (machines, invocation) => up(machines, invocation, false),
  },
  reload: { flags: 'provision no-provision', run: (machines, invocation) => up(machines, invocation, true) },
  provision: {
    run: async (machines) => {
      for (const machine of machines) machine.validate()
      for (const machine of machines)
        if (machine.state === 'running') await machine.provision(({ run }) => run !== 'never')
        else
          machine.say('VM is not currently running. Please, first bring it up with `vagrant up` then run this command.')
    },
  },
  ssh: {
    flags: 'c|command=',
    run: (machines, { options }) => {
      const machine = machines.length === 1 ? machines[0] : machines.find(({ config }) => config.isPrimary)
      if (!machine) throw new Failure('This command requires a specific VM name to target in a multi-VM environment.')
      return machine.login(options.get('c'))
    },
  },
  status: {
    run: (machines, { print }) =>
      print(
        'Current machine states:',
        '',
        ...machines.map(({ config, state }) => `${config.name.padEnd(25)} ${state} (virtualbox)`),
      ),
  },
  halt: {
    harmless: 'f|force',
    run: (machines) => {
      for (const machine of machines.toReversed()) machine.halt()
    },
  },
  destroy: {
    flags: 'f|force',
    run: async (machines, { host, options }) => {
      const readLine = lineReader(host)
      let declined = 0
      for (const machine of machines.toReversed()) {
        const { name } = machine.config
        if (machine.state === 'not created') {
          machine.say('VM not created. Moving on...')
          continue
        }
        if (!options.has('f'))
          host.stdio.stdout(`    ${name}: Are you sure you want to destroy the '${name}' VM? [y/N] `)
        if (options.has('f') || /^y/i.test((await readLine()) ?? '')) machine.destroy()
        else {
          machine.say(`The VM '${name}' will not be destroyed, since the confirmation was declined.`)
          declined++
        }
      }
      return declined > 0 ? 1 : 0
    },
  },
  validate: {
    run: (machines, { print }) => {
      for (const machine of machines) machine.validate()
      print('Vagrantfile validated successfully.')
    },
  },
}

export function vagrant(hypervisor: Hypervisor): Program {
  return async (host) => {
    const [name = ''] = host.args
    if (['--version', '-v', 'version'].includes(name)) return host.stdio.stdout('Vagrant 2.4.9\n')
    const verb = Object.hasOwn(verbs, name) ? verbs[name] : undefined
    const usage = `${verb ? name : `{ ${Object.keys(verbs).join(' | ')} }`} [MACHINE]...`
    const rewrite = (args: readonly string[]) =>
      verb ? args.slice(1) : name === '--help' || name === '' ? ['--help'] : []
    return command({ usage, flags: verb?.flags ?? '', harmless: verb?.harmless ?? '', rewrite }, (invocation) => {
      const { run } = choose('vagrant', verbs, name)
      return run(readMachines(invocation, hypervisor), invocation)
    })(host)
  }
}
