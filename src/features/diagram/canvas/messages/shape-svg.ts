// The shapes of messages as SVG paths.
import type { MessageShape } from '#workers/contract/views.ts'

/** The same outline for the legend's SVG. */
export function shapeSvg(shape: MessageShape): string {
  switch (shape) {
    case 'write':
      return 'M3 3h10v10H3z'
    case 'read':
      return 'M8 2a6 6 0 1 0 .01 0zM8 5a3 3 0 1 1-.01 0z'
    case 'answer':
      return 'M8 4a4 4 0 1 0 .01 0z'
    case 'watch':
      return 'M15 8 3 14V2z'
    case 'raft':
      return 'M14.5 8 11.2 13.6H4.8L1.5 8l3.3-5.6h6.4z'
    case 'cri':
      return 'M6 2h4v4h4v4h-4v4H6v-4H2V6h4z'
    case 'packet':
      return 'M8 1.5a6.5 6.5 0 1 0 .01 0z'
    case 'refused':
      return 'M2 5l3-3 3 3 3-3 3 3-3 3 3 3-3 3-3-3-3 3-3-3 3-3z'
  }
}
