// The inputs of a run, with their times and results. It accepts only what can be saved and opened again.

import { limits } from '../../common/recording/limits.ts'
import { NotARecording } from '../../common/recording/not-a-recording.ts'
import { type MachineNames, readInput } from '../../common/recording/read-input.ts'
import type { BrowserResult } from '../contract/browser.ts'
import type { DocumentResult } from '../contract/documents.ts'
import type { RecordedInput } from '../contract/recording.ts'

export type Input = RecordedInput extends infer I ? (I extends unknown ? Omit<I, 'atMs' | 'result'> : never) : never

export class Recorder {
  readonly #machines: MachineNames
  readonly #inputs: RecordedInput[] = []
  #length = 0

  /** `machines` follows the cluster as it changes. */
  constructor(machines: MachineNames, earlier: readonly RecordedInput[]) {
    this.#machines = machines
    for (const input of earlier) this.add(input)
  }

  get inputs(): readonly RecordedInput[] {
    return this.#inputs
  }

  /** The fraction of the limits that is used. */
  get usage(): number {
    return Math.max(this.#inputs.length / limits.inputs, this.#length / limits.totalInputLength)
  }

  /** Throws an error for the user if a run with this input could not be opened again. */
  check(input: RecordedInput): void {
    const longest = Math.max(...Object.values(input).map((value) => (typeof value === 'string' ? value.length : 0)))
    if (input.type === 'file' && longest > limits.inputLength)
      throw new Error(`${input.name} exceeds the limit of ${(limits.inputLength / 4e6) * 3} MB for a file`)
    if (longest > limits.inputLength)
      throw new Error(
        `${input.type === 'apply' ? input.file : 'the input'} is too long: ${count(longest)} characters, and the limit is ${count(limits.inputLength)}`,
      )
    try {
      readInput(input, input.type, this.#machines)
    } catch (error) {
      throw error instanceof NotARecording ? new Error(this.#describe(input, error.message)) : error
    }
    if (this.#inputs.length >= limits.inputs || this.#length + JSON.stringify(input).length > limits.totalInputLength)
      throw new Error(
        `this run is full: it can hold ${count(limits.inputs)} inputs with ${count(limits.totalInputLength)} characters in total. Save it and start a new one.`,
      )
  }

  /** Returns a function that records the input's outcome. */
  add(input: RecordedInput): (outcome: unknown) => void {
    const index = this.#inputs.push(input) - 1
    this.#length += JSON.stringify(input).length
    return (outcome) => this.setResult(index, outcome)
  }

  setResult(index: number, outcome: unknown): void {
    const input = this.#inputs[index]
    if (input && outcome !== undefined) this.#inputs[index] = withResult(input, outcome)
  }

  /** Notes the file that vi or nano has saved on an input. */
  setWrittenFile(index: number, wrote: { readonly name: string; readonly machine?: string }): void {
    const input = this.#inputs[index]
    if (input?.type === 'stdin' && wrote.name.length <= limits.pathLength) this.#inputs[index] = { ...input, wrote }
  }

  /** Notes that the input is or may be a password. */
  mark(index: number, marks: { readonly isHidden?: true; readonly isUnprompted?: true }): void {
    const input = this.#inputs[index]
    if (input?.type === 'stdin') this.#inputs[index] = { ...input, ...marks }
  }

  #describe(input: RecordedInput, field: string): string {
    const machine = input.type === 'chaos' && /\.(machine|node)$/.test(field) && input.fault
    if (machine && machine.type !== 'traffic')
      return `there is no machine ${'node' in machine ? machine.node : machine.machine}`
    return `the input is not valid: ${field} is missing, too long or out of range`
  }
}

/** `outcome` is an exit code, an HTTP status, or the result of an apply or of the Browser panel's request. */
export function withResult(input: RecordedInput, outcome: unknown): RecordedInput {
  if (typeof outcome === 'number') return { ...input, result: input.type === 'request' && outcome < 400 ? 0 : outcome }
  if (input.type === 'request' && input.browser) {
    const fetched = outcome as BrowserResult
    return fetched.type === 'response' ? withResult(input, fetched.status) : { ...input, result: 1 }
  }
  if (!Array.isArray(outcome)) return input
  const rejected = (outcome as readonly DocumentResult[]).filter((one) => ['invalid', 'failed'].includes(one.outcome))
  return { ...input, result: rejected.length }
}

function count(number: number): string {
  return number.toLocaleString('en-US')
}
