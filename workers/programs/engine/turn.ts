// One entry into the engine: a callback with its microtasks. It implements the natives of guest/core/natives.ts, and counts fuel.
import { exceedsLimit, fuelPerCpuMs, Halt, limits, mebibytes } from '../limits.ts'
import type { GuestMessage } from '../system-calls.ts'
import { decode, encode } from './encodings.ts'
import { type Hooks, type Instance, runtimeFields } from './instance.ts'
import type { Engine } from './load-engine.ts'
import { calleeAt, v8Message, v8Stack } from './v8-errors.ts'
import { Values } from './values.ts'

/** Addresses in a program's memory. `entry` is the function of guest/core/main.ts. */
export type Roots = { readonly runtime: number; readonly context: number; readonly entry: number }

export type System = {
  /** Takes and returns JSON. An argument `true` stands for the attachment. */
  call(request: string, attachment?: () => string): string
  now(): number
  /** Called regularly during a long callback. */
  poll(): void
}

export const natives = ['call', 'toBytes', 'toText', 'evaluate', 'compileUnit', 'runJobs'] as const

const tankFuel = 1_000_000
const maxFuel = limits.callbackCpuMs * fuelPerCpuMs
const hostCallFuel = 300

export class Turn implements Hooks {
  readonly #engine: Engine
  readonly #instance: Instance
  readonly #roots: Roots
  readonly #system: System
  readonly #values: Values
  readonly #compiled = new Set<string>()
  #supplied = tankFuel
  #isFree = false

  constructor(engine: Engine, instance: Instance, roots: Roots, system: System) {
    this.#engine = engine
    this.#instance = instance
    this.#roots = roots
    this.#system = system
    this.#values = new Values(instance, roots.context)
    instance.api.fuel.value = tankFuel
    instance.api.written.value = 0
  }

  get cpuMs(): number {
    return this.#burned / fuelPerCpuMs
  }

  get #burned(): number {
    return this.#supplied - this.#instance.api.fuel.value
  }

  /** Throws a {@link Halt}, or an Error if the engine has failed. */
  run(message: GuestMessage): void {
    const values = this.#values
    this.#instance.hooks = this
    try {
      values.free(values.unwrap(values.call(this.#roots.entry, 'message', JSON.stringify(message))))
    } finally {
      this.#instance.hooks = undefined
    }
  }

  /** Charges for work that the host does on the program's behalf. */
  burn(fuel: number): void {
    this.#supplied += fuel
    if (this.#burned > maxFuel && !this.#isFree) throw new Halt('cpu')
  }

  refuel(): void {
    this.#supplied = this.#burned + tankFuel
    this.#instance.api.fuel.value = tankFuel
    this.burn(0)
    this.#system.poll()
  }

  now(): number {
    this.burn(hostCallFuel)
    return this.#system.now()
  }

  callHost(id: number, argv: number): number {
    const values = this.#values
    const { api } = this.#instance
    const argument = (index: number): number => api.ArgvGetJSValueConstPointer(argv, index)
    const text = (index: number): string => this.#transfer(values.text(argument(index)))
    const exactText = (index: number): string => this.#transfer(values.exactText(argument(index)))
    this.burn(hostCallFuel)
    switch (natives[id - 1]) {
      case 'call':
        return values.string(this.#transfer(this.#system.call(text(0), () => exactText(1))))
      case 'toBytes':
        return values.buffer(decode(exactText(0), text(1)))
      case 'toText':
        this.#checkSize(api.GetArrayBufferLength(this.#roots.context, argument(0)))
        return values.string(
          this.#transfer(
            JSON.stringify(
              encode(
                values.readBuffer(argument(0), (bytes) => bytes.slice()),
                text(1),
              ),
            ),
          ),
        )
      case 'evaluate':
        return values.evaluate(exactText(0), text(1), Number(text(2) === 'module'))
      case 'compileUnit':
        return this.#compileUnit(text(0))
      default: {
        const lastContext = api.malloc(4)
        const result = api.ExecutePendingJob(this.#roots.runtime, -1, lastContext)
        api.free(lastContext)
        return result
      }
    }
  }

  resolveModule(parent: number, specifier: number): number {
    return this.#askLoader('resolve', specifier, parent)
  }

  moduleSource(name: number): number {
    return this.#askLoader('source', name)
  }

  trackRejection(promise: bigint, reason: bigint, isHandled: boolean): void {
    const values = this.#values
    this.burn(hostCallFuel)
    values.borrow(promise, (first) =>
      values.borrow(reason, (second) =>
        values.free(values.call(this.#roots.entry, isHandled ? 'handled' : 'rejected', first, second)),
      ),
    )
  }

  formatStack(error: bigint): void {
    const values = this.#values
    this.burn(10 * hostCallFuel)
    values.borrow(error, (object) => {
      const [name, original] = [values.property(object, 'name'), this.#transfer(values.property(object, 'message'))]
      const frames = values.property(object, 'stack')
      const read = (file: string): string =>
        JSON.parse(this.#transfer(this.#system.call(JSON.stringify(['readFile', file])))).value ?? ''
      const message = v8Message(name, original, () => calleeAt(frames, read))
      if (message !== original) values.setProperty(object, 'message', message)
      values.setProperty(object, 'stack', v8Stack(name, message, frames))
    })
  }

  /** Without the source text of its functions, which would double its size. */
  compileLibrary(code: string, name: string): number {
    const flags = this.#roots.runtime + runtimeFields.stripFlags
    this.#instance.view.setUint8(flags, 1)
    const compiled = this.#values.evaluate(code, name)
    this.#instance.view.setUint8(flags, 0)
    return compiled
  }

  /** Returns a C string, or 0 with the loader's exception pending. */
  #askLoader(question: string, ...names: readonly number[]): number {
    const values = this.#values
    const answer = values.call(this.#roots.entry, question, ...names.map((name) => this.#instance.readText(name)))
    const address = values.isException(answer) ? 0 : this.#instance.allocate(values.text(answer))
    values.free(answer)
    return address
  }

  /** Node.js comes with its library compiled, so this takes no virtual time. */
  #compileUnit(name: string): number {
    const code = this.#engine.unit(name)
    if (code === undefined) return 0
    const before = this.#burned
    this.#isFree = !this.#compiled.has(name)
    this.#compiled.add(name)
    const unit = this.compileLibrary(`(function(module,exports,require){${code}\n})`, name)
    if (this.#isFree) this.#supplied -= this.#burned - before
    this.#isFree = false
    return unit
  }

  #transfer(text: string): string {
    this.#checkSize(text.length)
    this.burn(text.length)
    return text
  }

  #checkSize(bytes: number): void {
    if (bytes > limits.messageBytes)
      throw new Halt('limit', exceedsLimit('A message or file', mebibytes(limits.messageBytes)))
  }
}
