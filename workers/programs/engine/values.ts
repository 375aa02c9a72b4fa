// JavaScript values in the engine's heap. Each is the address of a JSValue, and its creator frees it.
import { binaryString } from '../../apimachinery/base64.ts'
import type { Instance } from './instance.ts'
import { bytesOf } from './text-bytes.ts'

const exceptionTag = 6

export class Values {
  readonly #instance: Instance
  readonly #context: number

  constructor(instance: Instance, context: number) {
    this.#instance = instance
    this.#context = context
  }

  free(...values: readonly number[]): void {
    for (const value of values) this.#instance.api.FreeValuePointer(this.#context, value)
  }

  isException(value: number): boolean {
    return this.#instance.view.getInt32(value + 4, true) === exceptionTag
  }

  /** The text ends at a NUL, so arbitrary text travels as JSON. */
  string(text: string): number {
    return this.#withBytes(text, (address) => this.#instance.api.NewString(this.#context, address))
  }

  text(value: number): string {
    const { api } = this.#instance
    const address = api.GetString(this.#context, value)
    if (address === 0) return ''
    const text = this.#instance.readText(address)
    api.FreeCString(this.#context, address)
    return text
  }

  buffer(bytes: Uint8Array): number {
    return this.#instance.api.NewArrayBuffer(this.#context, this.#instance.allocate(bytes), bytes.length)
  }

  readBuffer<T>(value: number, read: (bytes: Uint8Array) => T): T {
    const { api } = this.#instance
    const copy = api.GetArrayBuffer(this.#context, value)
    const result = read(
      new Uint8Array(this.#instance.view.buffer, copy, api.GetArrayBufferLength(this.#context, value)),
    )
    api.free(copy)
    return result
  }

  /** Any string, from QuickJS's serialization: three bytes, the length with a flag for two-byte characters, and the characters. */
  exactText(value: number): string {
    const serialized = this.unwrap(this.#instance.api.bjson_encode(this.#context, value))
    const text = this.readBuffer(serialized, (bytes) => {
      const characters = bytes.slice(bytes.findIndex((byte, at) => at >= 3 && byte < 128) + 1)
      return binaryString((bytes[3] ?? 0) & 1 ? new Uint16Array(characters.buffer) : characters)
    })
    this.free(serialized)
    return text
  }

  hostFunction(id: number): number {
    return this.#withBytes('host', (name) => this.#instance.api.NewFunction(this.#context, name, 3, 0, id))
  }

  property(object: number, name: string): string {
    const key = this.string(name)
    const value = this.#instance.api.GetProp(this.#context, object, key)
    const text = this.text(value)
    this.free(key, value)
    return text
  }

  setProperty(object: number, name: string, text: string): void {
    const [key, value] = [this.string(name), this.string(text)]
    this.#instance.api.SetProp(this.#context, object, key, value)
    this.free(key, value)
  }

  /** Gives an address to a value that the engine owns. */
  borrow(raw: bigint, use: (value: number) => void): void {
    this.#withBytes(new Uint8Array(BigInt64Array.of(raw).buffer), use)
  }

  call(callee: number, ...args: readonly (number | string)[]): number {
    const { api } = this.#instance
    const values = args.map((one) => (typeof one === 'string' ? this.string(one) : one))
    const result = this.#withBytes(new Uint8Array(Uint32Array.from(values).buffer), (argv) =>
      api.Call(this.#context, callee, api.GetUndefined(), values.length, argv),
    )
    this.free(...values.filter((_, at) => typeof args[at] === 'string'))
    return result
  }

  /** `flags` are those of JS_Eval. */
  evaluate(code: string, file: string, flags = 0): number {
    const bytes = bytesOf(code)
    return this.#withBytes(file, (name) =>
      this.#withBytes(bytes, (address) =>
        this.#instance.api.Eval(this.#context, address, bytes.length, name, 0, flags),
      ),
    )
  }

  /** Throws the engine's exception, if the value is one. */
  unwrap(value: number): number {
    if (!this.isException(value)) return value
    throw new Error(this.property(this.#instance.api.ResolveException(this.#context, value), 'stack'))
  }

  #withBytes<T>(content: string | Uint8Array, use: (address: number) => T): T {
    const address = this.#instance.allocate(content)
    const result = use(address)
    this.#instance.api.free(address)
    return result
  }
}
