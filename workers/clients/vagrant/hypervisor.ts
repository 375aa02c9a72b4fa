// What Vagrant needs of the virtual machines on the laptop. The cluster provides it.
import type { FileSystem } from '../../os/fs/file-system.ts'

export type OperatingSystem = 'debian' | 'centos-7'
export type Size = { readonly cpus: number; readonly memoryMiB: number }

export type VirtualMachine = Size & {
  readonly address: string
  /** Undefined for a machine of a preset cluster, which Vagrant does not manage. */
  readonly system: OperatingSystem | undefined
  readonly isOn: boolean
  /** Its files, as root. */
  readonly fs: FileSystem
}

/** A change that is not possible returns the reason. */
export type Hypervisor = {
  find(name: string): VirtualMachine | undefined
  /** The machine stays off. Without an address it gets a free one. */
  create(name: string, system: OperatingSystem, size: Size, address: string | undefined): string | undefined
  resize(name: string, size: Size): string | undefined
  setPower(name: string, isOn: boolean): void
  destroy(name: string): void
}
