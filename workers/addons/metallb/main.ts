// MetalLB: load balancer addresses for clusters without a cloud.
import { withFlags } from '../../component-base/addon-flags.ts'
import type { Program } from '../../simulation/host.ts'
import { controller } from './controller.ts'
import { metallbFlags } from './probes.ts'
import { speaker } from './speaker.ts'

export const programs: Readonly<Record<string, Program>> = {
  'metallb-controller': withFlags(metallbFlags, controller),
  'metallb-speaker': withFlags(metallbFlags, speaker),
}
