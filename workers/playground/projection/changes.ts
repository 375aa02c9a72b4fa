// What the page does not know yet: the names of what changed since it was last told, and the messages and lines that came
// up meanwhile.
import type { MessageRecord, TraceRecord } from '../../simulation/trace.ts'
import type { KnownObject } from '../known-object.ts'

export class Changes {
  readonly machines = new Set<string>()
  readonly components = new Set<string>()
  readonly objects = new Set<string>()
  readonly sandboxes = new Set<string>()
  readonly berths = new Set<string>()
  readonly colours = new Set<string>()
  messages: (TraceRecord & MessageRecord)[] = []
  lines: TraceRecord[] = []

  clear(): void {
    for (const names of [this.machines, this.components, this.objects, this.sandboxes, this.berths, this.colours])
      names.clear()
    this.messages = []
    this.lines = []
  }
}

/** Events would drown everything else; the inspector and kubectl show them. */
export function isTold({ object }: KnownObject): boolean {
  return object.kind !== 'Event'
}
