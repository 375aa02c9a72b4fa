// What the worker sends to the page: the changes since the previous frame.
import type { NoEffect } from './no-effect.ts'
import type { Speed } from './playback.ts'
import type { TerminalOutput } from './terminal.ts'
import type { BerthView, ComponentView, MachineView, MessageView, ObjectView, SandboxView, TraceLine } from './views.ts'

/** Changes since the frame before. The first frame holds everything. Lists of removed things hold their ids. */
export type Frame = {
  /** Frames count up from 1 without gaps. */
  readonly number: number
  /** Virtual time up to which this frame tells. */
  readonly nowMs: number
  /** Virtual time that the cluster has come to: later than `nowMs` when the frame shows the past. */
  readonly headMs: number
  /** The oldest moment that can be looked at. */
  readonly recordedFromMs: number
  /** The cluster runs to this moment as fast as can be. */
  readonly goalMs?: number
  /** While a format 1 run is being converted, the fraction that is done. */
  readonly converted?: number
  /** Time did not pass since the frame before, but was jumped over, there or back: what was under way is gone. */
  readonly isJump?: boolean
  /** How fast virtual time passes at present, in virtual ms a real ms; 0: paused. */
  readonly rate: number
  /** Generated traffic is being sent. */
  readonly hasTraffic?: boolean
  readonly playing: boolean
  readonly speed: Speed
  readonly seed: number
  /** Whether the cluster has come up: API server answering, all nodes Ready, kube-system running. */
  readonly booted: boolean
  readonly machines: readonly MachineView[]
  readonly removedMachines: readonly string[]
  readonly components: readonly ComponentView[]
  readonly removedComponents: readonly string[]
  readonly objects: readonly ObjectView[]
  readonly removedObjects: readonly string[]
  readonly sandboxes: readonly SandboxView[]
  readonly removedSandboxes: readonly string[]
  readonly berths: readonly BerthView[]
  readonly removedBerths: readonly string[]
  /** Owners that got a colour. */
  readonly colours: readonly { readonly root: string; readonly colour: number }[]
  readonly messages: readonly MessageView[]
  readonly trace: readonly TraceLine[]
  /** Trace records that no longer can be looked at. */
  readonly traceFallenOut: number
  /** Settings that were skipped for the first time in this run. */
  readonly noEffect?: readonly NoEffect[]
  readonly terminal: readonly TerminalOutput[]
}
