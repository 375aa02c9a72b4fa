import type { MessageView } from '#workers/contract/views.ts'

/**
 * A request to a node's port is recorded in legs: to that node, and from there to a pod. The legs within one frame would be
 * drawn at the same time, so they become one message. A later leg by itself starts at the node.
 */
export function joinLegs(
  messages: readonly MessageView[],
  isMachine: (name: string) => boolean,
): readonly MessageView[] {
  const joined: MessageView[] = []
  const firstLegs = new Map<number, { readonly at: number; readonly leg: MessageView }>()
  for (const message of messages) {
    const { via, exchange, from, to } = message
    const first = firstLegs.get(exchange)
    // If the pod is on that node, only its response names it.
    const pod = first && (via ? to : from.startsWith('pod:') && from)
    if (first && pod) {
      joined[first.at] = { ...first.leg, to: pod, via: first.leg.to }
      // The steady clients' successes would double what moves, and say nothing more.
      const isRoutine = message.root === 0 && /^[23]/.test(message.label)
      if (!via && !isRoutine) joined.push({ ...message, via: first.leg.to })
      continue
    }
    if (!via && message.shape === 'packet' && isMachine(to))
      firstLegs.set(exchange, { at: joined.length, leg: message })
    joined.push(via ? { ...message, from: via, via: '' } : message)
  }
  return joined
}
