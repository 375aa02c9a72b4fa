// One request on its way through the handler chain, with what the stages before have found out about it.
import type { KubeList } from '../../../apimachinery/object.ts'
import type { KubeApi, KubeApiRequest } from '../../../protocols/kube-api.ts'
import type { ServerExchange } from '../../../simulation/host.ts'
import type { Representation } from './plain-representation.ts'
import type { RequestInfo } from './request-info.ts'
import type { ReportStep } from './step-reporter.ts'

export type User = {
  readonly name: string
  readonly uid?: string
  readonly groups: readonly string[]
  readonly extra: Readonly<Record<string, readonly string[]>>
}

export type RequestContext = {
  readonly request: KubeApiRequest
  readonly info: RequestInfo
  readonly user: User
  /** What goes into Warning headers. */
  readonly warnings: string[]
  readonly exchange: ServerExchange<KubeApi>
  /** Present for the requests of users. */
  readonly report?: ReportStep | undefined
  /** Where objects cannot be shown at once: makes stand-ins, which `respond` and the exchange wait for. */
  readonly shownLater?: (shown: Representation) => Representation
  /** Applies a selector that storage cannot evaluate. */
  readonly filterList?: (list: KubeList, done: (list: KubeList) => void) => void
  /** Answers. Warnings go with it. */
  respond(status: number, body: unknown, headers?: Readonly<Record<string, string>>): void
  /** Answers with what was thrown. */
  fail(error: unknown): void
}

/** Together warnings are no longer than this, or else each is cut, and those that come after are left out. */
const mostLetters = 4 * 1024
const mostLettersOfOne = 256

/** Adds a line to the Warning headers, once. Like the recorder of apiserver/pkg/endpoints/filters/warning.go. */
export function warn({ warnings }: Pick<RequestContext, 'warnings'>, text: string): void {
  if (text === '' || (areTooLong(warnings) && lettersOf(warnings, mostLettersOfOne) >= mostLetters)) return
  if (!warnings.includes(text)) warnings.push(text)
}

/** The warnings as the client gets them. */
export function toldWarnings(warnings: readonly string[]): readonly string[] {
  return areTooLong(warnings) ? warnings.map((text) => text.slice(0, mostLettersOfOne)) : warnings
}

function areTooLong(warnings: readonly string[]): boolean {
  return lettersOf(warnings, Number.POSITIVE_INFINITY) > mostLetters
}

function lettersOf(warnings: readonly string[], mostOfOne: number): number {
  return warnings.reduce((sum, text) => sum + Math.min(text.length, mostOfOne), 0)
}

/** Adds what a strict decoder found; of a YAML text line by line. Like addStrictDecodingWarnings. */
export function warnOf(context: Pick<RequestContext, 'warnings'>, findings: readonly string[]): void {
  for (const one of findings) {
    const lines = /^(?:error converting YAML to JSON: )?yaml: unmarshal errors:\n(.*)$/s.exec(one)?.[1]
    for (const line of lines?.split('\n') ?? [one]) warn(context, lines === undefined ? line : line.trim())
  }
}
