// Just enough of the WebAssembly binary format to edit a module. wabt's JavaScript build does not finish parsing QuickJS as text.

export class Reader {
  at = 0

  constructor(bytes) {
    this.bytes = bytes
  }

  get isDone() {
    return this.at >= this.bytes.length
  }

  /** LEB128. */
  number() {
    let value = 0
    for (let scale = 1; ; scale *= 128) {
      const byte = this.bytes[this.at++]
      value += (byte & 127) * scale
      if (byte < 128) return value
    }
  }

  take(length = this.number()) {
    return this.bytes.subarray(this.at, (this.at += length))
  }

  list(readItem) {
    return Array.from({ length: this.number() }, () => readItem(this))
  }

  /** Returns the opcode, its first operand, and the instruction's bytes. */
  instruction() {
    const start = this.at
    const opcode = this.bytes[this.at++]
    const within = (first, last) => opcode >= first && opcode <= last
    if (within(0x06, 0x0a) || within(0x12, 0x19) || within(0x1c, 0x1f) || (opcode > 0xc4 && opcode !== 0xfc))
      throw new Error(`unknown opcode ${opcode}`)
    const hasOperand =
      within(0x02, 0x04) || within(0x0c, 0x0e) || within(0x10, 0x11) || within(0x20, 0x42) || opcode === 0xfc
    const operand = hasOperand ? this.number() : undefined
    // br_table, call_indirect, memory.copy and memory.fill, then loads and stores.
    const more = { 14: operand + 1, 17: 1, 252: { 10: 2, 11: 1 }[operand] }[opcode] ?? Number(within(0x28, 0x3e))
    for (let count = 0; count < more; count++) this.number()
    if (within(0x43, 0x44)) this.at += opcode === 0x43 ? 4 : 8
    return { opcode, operand, bytes: [...this.bytes.subarray(start, this.at)] }
  }
}

export const number = (value) => (value < 128 ? [value] : [(value & 127) | 128, ...number(value >>> 7)])
export const sized = (bytes) => [...number(bytes.length), ...bytes]
export const name = (text) => sized(Buffer.from(text))
export const list = (items) => [...number(items.length), ...items.flat()]

/** Each editor gets a reader of the section with its ID, and returns the new content. They run in the module's order. */
export function editSections(binary, editors) {
  const reader = new Reader(binary)
  const parts = [reader.take(8)]
  while (!reader.isDone) {
    const [id, content] = [reader.number(), reader.take()]
    parts.push(Buffer.from([id, ...sized(editors[id]?.(new Reader(content)) ?? content)]))
  }
  return Buffer.concat(parts)
}
