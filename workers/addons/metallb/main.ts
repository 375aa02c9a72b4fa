// MetalLB: load balancer addresses for clusters without a cloud.
import type { Program } from '../../simulation/host.ts'
import { controller } from './controller.ts'
import { speaker } from './speaker.ts'

export const programs: Readonly<Record<string, Program>> = {
  'metallb-controller': controller,
  'metallb-speaker': speaker,
}
