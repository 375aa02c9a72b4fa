// The journal of one machine. It survives reboots.

export type JournalEntry = {
  readonly sequence: number
  readonly unixMs: number
  /** Counts the machine's boots, from 1. */
  readonly boot: number
  readonly unit: string
  readonly identifier: string
  readonly pid: number
  /** As in syslog: 3 is err, 4 warning, 6 info. */
  readonly priority: number
  readonly message: string
}

/** There may be thousands of machines. When the journal is full, its older half is dropped. */
const maxEntries = 400
const maxMessageLength = 4096

export class Journal {
  entries: JournalEntry[] = []
  boot = 0
  #sequence = 0

  append(entry: Omit<JournalEntry, 'sequence' | 'boot'>): void {
    for (const line of entry.message.split('\n')) {
      if (line === '') continue
      if (this.entries.length === maxEntries) this.entries = this.entries.slice(maxEntries / 2)
      this.entries.push({
        boot: this.boot,
        sequence: ++this.#sequence,
        ...entry,
        message: line.slice(0, maxMessageLength),
      })
    }
  }
}
