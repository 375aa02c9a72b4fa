// One machine of a Vagrantfile, and the actions on it.
import { notSupported, notSupportedPlural } from '../../apimachinery/not-supported.ts'
import { Failure, type Invocation } from '../../os/admin/command.ts'
import { basename, dirname } from '../../os/fs/path.ts'
import { DownloadError, download } from '../../os/net/download.ts'
import { copyNewer } from './copy-newer.ts'
import type { Hypervisor, OperatingSystem, VirtualMachine } from './hypervisor.ts'
import { type MachineConfig, type Provisioner, quote } from './vagrantfile.ts'

const home = '/home/vagrant'
const scriptPath = '/tmp/vagrant-shell'
const bootMs = 3000
const defaultSize = { cpus: 1, memoryMiB: 1024 }
const systemNames: Readonly<Record<OperatingSystem, string>> = { 'centos-7': 'CentOS 7', debian: 'Debian 13' }
/** The Debian image is not a box, so it lacks the account. */
const createAccount = `id vagrant > /dev/null 2>&1 || { useradd -m -s /bin/bash vagrant && echo 'vagrant ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/vagrant; }`

export class Machine {
  readonly config: MachineConfig
  readonly #invocation: Invocation
  readonly #hypervisor: Hypervisor
  /** The directory of the Vagrantfile. */
  readonly #root: string

  constructor(invocation: Invocation, hypervisor: Hypervisor, root: string, config: MachineConfig) {
    this.#invocation = invocation
    this.#hypervisor = hypervisor
    this.#root = root
    this.config = config
  }

  /** The diagram matches a machine with the Node of its name, which is the host name. */
  get #id(): string {
    return (this.config.hostname || this.config.name).toLowerCase().replaceAll('_', '-')
  }

  get #stateDirectory(): string {
    return `${this.#root}/.vagrant/machines/${this.config.name}/virtualbox`
  }

  get #vm(): VirtualMachine | undefined {
    const vm = this.#hypervisor.find(this.#id)
    if (vm && !vm.system)
      this.#fail(`The machine ${this.#id} belongs to the preset cluster. Use another name, or the topology 'vagrant'.`)
    return vm
  }

  get state(): 'not created' | 'running' | 'poweroff' {
    const vm = this.#vm
    return vm ? (vm.isOn ? 'running' : 'poweroff') : 'not created'
  }

  say(message: string): void {
    this.#invocation.print(`==> ${this.config.name}: ${message}`)
  }

  #detail(message: string): void {
    this.#invocation.print(`    ${this.config.name}: ${message}`)
  }

  #fail(message: string): never {
    throw new Failure(`==> ${this.config.name}: ${message}`)
  }

  #running(): VirtualMachine {
    const vm = this.#vm
    return vm?.isOn
      ? vm
      : this.#fail('VM must be running to open SSH connection. Run `vagrant up` to start the virtual machine.')
  }

  #onLaptop(path: string): string {
    const expanded = path.replace(/^~(?=\/|$)/, this.#invocation.host.env['HOME'] ?? '')
    return expanded.startsWith('/') ? expanded : `${this.#root}/${expanded}`
  }

  /** Throws if the configuration cannot work, before anything is changed. */
  validate(): OperatingSystem {
    const { box, name, provisioners, syncedFolders } = this.config
    const { fs } = this.#invocation
    const problems = [
      ...(box === '' ? ['A box must be specified.'] : []),
      ...[...syncedFolders.values()]
        .filter((path) => !fs.access(this.#onLaptop(path)))
        .map((path) => `The host path of the shared folder is missing: ${path}`),
      ...provisioners.flatMap(({ type, source }) => {
        const path = typeof source === 'string' ? source : 'path' in source ? source.path : undefined
        return path === undefined || /^https?:/.test(path) || fs.access(this.#onLaptop(path))
          ? []
          : [`The file for the ${type} provisioner does not exist on the host system: ${path}`]
      }),
    ]
    if (problems.length > 0)
      throw new Failure(
        `There are errors in the configuration of the machine '${name}':\n${problems.map((one) => `* ${one}`).join('\n')}`,
      )
    if (/centos|rhel|rocky|alma|oracle/i.test(box)) return 'centos-7'
    if (/debian|ubuntu|bionic|precise|focal|jammy/i.test(box)) return 'debian'
    return this.#fail(notSupported(`The box '${box}'`, 'Use a CentOS, Debian or Ubuntu box, such as centos/7.'))
  }

  /** `provision` overrides the default, which is to provision only the first time. */
  async up(provision: boolean | undefined): Promise<void> {
    const { fs, host } = this.#invocation
    const { cpus, memoryMiB, address, box, forwardedPorts, syncedFolders, message } = this.config
    const system = this.validate()
    const before = this.#vm
    const size = {
      cpus: cpus ?? (before ?? defaultSize).cpus,
      memoryMiB: memoryMiB ?? (before ?? defaultSize).memoryMiB,
    }
    if (before && (before.system !== system || (address ?? before.address) !== before.address))
      this.#fail(`${this.#id} exists with another box or address. Run \`vagrant destroy ${this.config.name}\` first.`)
    if (!before) {
      this.say(`Importing base box '${box}' (simulated by ${systemNames[system]})...`)
      const problem = this.#hypervisor.create(this.#id, system, size, address)
      if (problem) this.#fail(`${problem} On the page, Menu > Machines lists and removes machines.`)
      fs.removeAll(this.#stateDirectory)
    }
    const marker = `${this.#stateDirectory}/action_provision`
    // The machines of the topology run before Vagrant has seen them.
    if (!before?.isOn || !fs.access(this.#stateDirectory)) {
      const problem = this.#hypervisor.resize(this.#id, size)
      if (problem) this.#fail(problem)
      if (!before?.isOn) this.say('Booting VM...')
      this.#hypervisor.setPower(this.#id, true)
      await host.clock.sleep(bootMs)
      await this.#run(createAccount)
      fs.mkdir(this.#stateDirectory, { recursive: true })
      this.say('Machine booted and ready!')
      const own = this.#running().address
      for (const port of forwardedPorts.filter((one) => one !== 22))
        this.#detail(notSupportedPlural('Forwarded ports', `Use ${own}:${port}.`))
      if (syncedFolders.size > 0) this.say('Mounting shared folders...')
      for (const [guest, local] of syncedFolders) this.#detail(`${guest} => ${fs.realpath(this.#onLaptop(local))}`)
    }
    this.#syncFolders()
    const isProvisioned = fs.access(marker)
    if (provision === undefined && isProvisioned)
      this.say(
        'Machine already provisioned. Run `vagrant provision` or use the `--provision` flag to force provisioning.',
      )
    await this.provision(
      ({ run }) => provision !== false && (run === 'always' || (run === 'once' && (provision ?? !isProvisioned))),
    )
    if (message) this.say(message)
  }

  async provision(isWanted: (provisioner: Provisioner) => boolean): Promise<void> {
    const { fs } = this.#invocation
    for (const provisioner of this.config.provisioners.filter(isWanted)) {
      const { type, name } = provisioner
      const guest = this.#running().fs
      // As in Vagrant, a provisioner that fails is not run again by `up`.
      fs.mkdir(this.#stateDirectory, { recursive: true })
      fs.writeFile(`${this.#stateDirectory}/action_provision`, '')
      this.say(`Running provisioner: ${name ? `${name} (${type})` : type}...`)
      this.#syncFolders()
      if (provisioner.type === 'file') await this.#upload(provisioner.source, provisioner.destination)
      else {
        const { source, env, args, isPrivileged } = provisioner
        this.#detail(`Running: ${'path' in source ? source.path : 'inline script'}`)
        const script = ('path' in source ? await this.#readScript(source.path) : source.inline).replaceAll('\r\n', '\n')
        guest.writeFile(scriptPath, script.startsWith('#!') ? script : `#!/bin/bash\n${script}`)
        guest.chmod(scriptPath, 0o755)
        const variables = [...env].map(([key, value]) => quote(`${key}=${value}`))
        const user = isPrivileged ? [] : ['sudo', '-H', '-u', 'vagrant']
        await this.#run([`cd ${home} &&`, ...user, 'env', ...variables, scriptPath, args].join(' ')).finally(() =>
          this.#syncFolders(),
        )
      }
    }
  }

  async #readScript(path: string): Promise<string> {
    const { host, fs } = this.#invocation
    if (!/^https?:/.test(path)) return fs.readFile(this.#onLaptop(path))
    return download(host, path).catch((error: unknown) => {
      if (!(error instanceof DownloadError)) throw error
      return this.#fail(`An error occurred while downloading ${path}: ${error.notice ?? error.message}`)
    })
  }

  async #upload(source: string, destination: string): Promise<void> {
    const { fs } = this.#invocation
    const guest = this.#running().fs
    const relative = destination.replace(/^(~|\$HOME)(\/|$)/, './')
    const path =
      (relative.startsWith('/') ? relative : `${home}/${relative}`) + (relative.endsWith('/') ? basename(source) : '')
    this.#detail(`${source} => ${destination}`)
    if (guest.tryStat(path)?.type === 'file') guest.unlink(path)
    guest.mkdir(dirname(path), { recursive: true })
    copyNewer({ fs, path: fs.realpath(this.#onLaptop(source)) }, { fs: guest, path })
    await this.#run(`chown -R vagrant:vagrant ${quote(path)}`)
  }

  /** Unlike VirtualBox: shared folders are copied both ways around each provisioner and login, and deletions are not. */
  #syncFolders(): void {
    const { fs } = this.#invocation
    const vm = this.#vm
    if (!vm?.isOn) return
    const [uid = 0, gid = 0] =
      /^vagrant:x:(\d+):(\d+)/m
        .exec(vm.fs.tryRead('/etc/passwd') ?? '')
        ?.slice(1)
        .map(Number) ?? []
    const own = (path: string): void => {
      vm.fs.chown(path, uid, gid)
      if (vm.fs.tryLstat(path)?.type === 'directory')
        for (const name of vm.fs.tryReaddir(path))
          if (vm.fs.tryLstat(`${path}/${name}`)?.type !== 'symlink') own(`${path}/${name}`)
    }
    for (const [path, local] of this.config.syncedFolders) {
      const [laptop, guest] = [
        { fs, path: fs.realpath(this.#onLaptop(local)) },
        { fs: vm.fs, path },
      ]
      copyNewer(laptop, guest)
      copyNewer(guest, laptop)
      own(path)
    }
  }

  /** Runs a command as root, with its output under the machine's name. */
  async #run(command: string): Promise<void> {
    let pending = ''
    const output = (text: string): void => {
      const lines = (pending + text).split('\n')
      pending = lines.pop() ?? ''
      for (const line of lines) this.#detail(line)
    }
    const { host } = this.#invocation
    const ssh = host.processes.exec(['/usr/bin/ssh', `root@${this.#running().address}`, command], {
      stdout: output,
      stderr: output,
    })
    ssh.stdin(undefined)
    const exited = host.signal()
    let status = 0
    ssh.onExit(({ code }) => {
      status = code
      exited.notify()
    })
    await exited.wait()
    if (pending !== '') output('\n')
    if (status !== 0)
      throw new Failure(
        `The SSH command responded with a non-zero exit status (${status}). The output above shows what went wrong.`,
      )
  }

  /** Opens a shell as `vagrant`, or runs a command in one. */
  async login(command: string | undefined): Promise<number> {
    const { address } = this.#running()
    this.#syncFolders()
    const code = await this.#invocation.host.processes.replace([
      '/usr/bin/ssh',
      `vagrant@${address}`,
      ...(command === undefined ? [] : [command]),
    ])
    this.#syncFolders()
    return code
  }

  halt(): void {
    if (this.state === 'not created') return this.say('VM not created. Moving on...')
    if (this.state === 'poweroff') return
    this.say('Attempting graceful shutdown of VM...')
    this.#syncFolders()
    this.#hypervisor.setPower(this.#id, false)
  }

  destroy(): void {
    this.say('Destroying VM and associated drives...')
    this.#hypervisor.destroy(this.#id)
    this.#invocation.fs.removeAll(this.#stateDirectory)
  }
}
