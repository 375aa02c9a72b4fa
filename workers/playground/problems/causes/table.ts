// The table of causes. Its keys are public: the SDK, `check --json` and a lesson's `expect` use them, so none is renamed.
// In Korean a noun follows each name, so that no particle depends on its last sound.
import type { Sentence } from '../../../contract/problems.ts'
import { autoscalerCauses } from './autoscalers.ts'
import type { Cause } from './cause.ts'

const rows = { ...autoscalerCauses }

export type CauseName = keyof typeof rows
type ParametersOf = { [Name in CauseName]: Parameters<(typeof rows)[Name]['title']>[0] }

export const causes: { readonly [Name in CauseName]: Cause<ParametersOf[Name]> } = rows

export type Diagnosis = { readonly cause: CauseName; readonly title: Sentence; readonly advice: Sentence | undefined }

/** How a detector reports a cause. It supplies parameters, and never a sentence. */
export function because<Name extends CauseName>(cause: Name, parameters: ParametersOf[Name]): Diagnosis {
  const { title, advice } = causes[cause]
  return { cause, title: title(parameters), advice: advice?.(parameters) }
}
