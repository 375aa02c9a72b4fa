import { type TemplateFunction, TemplateProblem } from '#workers/lib/go-template/builtins.ts'

/** The executor checks the arguments against `parameters` before `call` runs. */
export function define<Args extends unknown[]>(parameters: string, call: (...args: Args) => unknown): TemplateFunction {
  return { parameters, call: (args) => call(...(args as Args)) }
}

export function problem(message: string): never {
  throw new TemplateProblem(message)
}

const maxCount = 1_000_000

/** A number of repetitions, bounded so that a template cannot exhaust memory. */
export function countOf(count: bigint | number): number {
  if (count < 0) problem('negative count')
  return count > maxCount ? problem(`count ${count} exceeds the limit of ${maxCount}`) : Number(count)
}
