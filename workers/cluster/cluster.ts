// A cluster: the machines of a topology with everything installed on them.

import { powerFile } from '../addons/cloud/power-file.ts'
import { joined } from '../apimachinery/share.ts'
import { deferPodSpecChecks } from '../apis/core/pod/spec-checks.ts'
import type { Topology, TopologyMachine } from '../contract/topology.ts'
import { policyPendingFile } from '../os/net/cni-config.ts'
import { Systemd } from '../os/systemd/systemd.ts'
import type { Program } from '../simulation/host.ts'
import type { Machine } from '../simulation/machine.ts'
import { Simulation, type SimulationOptions } from '../simulation/simulation.ts'
import { BootWatch } from './boot-watch.ts'
import { kubeadmInit, kubeadmJoin } from './kubeadm-init.ts'
import { imageFor } from './machine-images.ts'
import { programCatalog } from './program-catalog.ts'
import { provision } from './provision.ts'

export type ClusterOptions = SimulationOptions & {
  readonly topology: Topology
  /** Shifts the calendar of every machine, and the validity of its certificates. */
  readonly clockOffsetMs?: number
  /** The virtual time from which the machines' certificates are valid. */
  readonly issuedAtMs?: number
  /** Starts without machines: the caller installs those that it needs. */
  readonly isEmpty?: boolean
  /** The caller installs the pod spec checks before the first input, so boot does not wait for them. */
  readonly defersPodSpecChecks?: boolean
  /** The laptop's programs, if already loaded; see {@link Cluster.installClients}. */
  readonly clients?: ReadonlyMap<string, Program>
  /** Overrides programs by name, so that tests can inject bugs that must be detected. */
  readonly programs?: ReadonlyMap<string, Program>
}

export class Cluster {
  readonly simulation: Simulation
  /** The machines that the run began with. */
  readonly topology: Topology
  /** The machines as they are now, by name; see machine-changes.ts. */
  readonly machines = new Map<string, TopologyMachine>()
  readonly #clockOffsetMs: number
  readonly #issuedAtMs: number
  readonly #boot: BootWatch
  readonly #onLaptop = new Map(programCatalog)
  readonly #onNodes: ReadonlyMap<string, Program>

  constructor(options: ClusterOptions) {
    this.topology = options.topology
    this.#clockOffsetMs = options.clockOffsetMs ?? 0
    this.#issuedAtMs = options.issuedAtMs ?? 0
    this.simulation = new Simulation(options)
    if (options.defersPodSpecChecks) deferPodSpecChecks()
    else void this.simulation.agenda.load(() => import('../apis/core/pod/install-spec-checks.ts'))
    this.#boot = new BootWatch(this.simulation.trace, options.topology)
    this.#onNodes = options.programs ? new Map([...programCatalog, ...options.programs]) : programCatalog
    if (!options.isEmpty) for (const machine of options.topology.machines) this.install(machine)
    if (options.clients) this.installClients(options.clients)
    for (const { name, role } of options.topology.machines) if (role === 'cloud') this.#reportPower(name)
    this.simulation.trace.subscribe((record) => {
      if (record.type === 'write' && record.verb === 'created' && record.ref.kind === 'NetworkPolicy')
        this.#startPolicyInstaller('installPolicyAgent')
    })
  }

  #startPolicyInstaller(entry: 'installPolicyAgent' | 'resumePolicyAgent'): void {
    const machine = this.simulation.machines.find(
      ({ on, name }) => on && this.machines.get(name)?.role === 'control-plane',
    )
    const install: Program = async (host) =>
      (await host.load(() => import('./policy-agent.ts')))[entry](host, [...this.simulation.machines])
    if (machine)
      this.simulation.agenda.soon(() => machine.on && machine.start('kube-addon-manager', install, { quiet: true }))
  }

  /**
   * Reports machine power states to the provider. Hypervisors know them regardless of the guest network, so each change is
   * written directly to the provider's disk.
   */
  #reportPower(provider: string): void {
    const disk = this.simulation.machine(provider)?.disk
    this.simulation.trace.subscribe((record) => {
      if (record.type !== 'machine' || record.machine === provider) return
      if (record.change === 'on' || record.change === 'off') disk?.install(powerFile(record.machine), record.change)
    })
  }

  /** Gives the laptop programs that are already loaded, in place of the catalog's lazy entries. */
  installClients(clients: ReadonlyMap<string, Program>): void {
    for (const [name, program] of clients) this.#onLaptop.set(name, program)
  }

  /** Whether every node has been Ready and everything in kube-system has run, at least once. */
  get booted(): boolean {
    return this.#boot.done
  }

  /** For a cluster that is restored from a checkpoint, where nodes may be down for good. */
  markBooted(): void {
    this.#boot.finish()
    if ([...this.simulation.machines].some(({ disk }) => disk.has(policyPendingFile)))
      this.#startPolicyInstaller('resumePolicyAgent')
  }

  /** Powers on every machine, and has kubeadm apply the add-ons. */
  powerOn(): void {
    for (const machine of this.simulation.machines) machine.powerOn()
    const [first, ...others] = this.topology.machines.filter(({ role, image }) => role === 'control-plane' && !image)
    if (first) this.simulation.machine(first.name)?.start('kubeadm', kubeadmInit(first, this.topology))
    for (const { name } of others) this.simulation.machine(name)?.start('kubeadm', kubeadmJoin)
  }

  /** Adds a machine that is powered off. Its disk depends only on `spec` and the initial topology. */
  install(spec: TopologyMachine): Machine {
    const programs = spec.role === 'laptop' ? this.#onLaptop : this.#onNodes
    const machine = this.simulation.addMachine(
      joined(spec, { diskBytes: 100 * 1024 ** 3 }),
      programs,
      imageFor(spec, this.topology),
    )
    machine.init = new Systemd(machine)
    machine.clockOffsetMs = this.#clockOffsetMs
    provision(machine, spec, this.topology, this.#clockOffsetMs + this.#issuedAtMs)
    this.machines.set(spec.name, spec)
    return machine
  }
}
