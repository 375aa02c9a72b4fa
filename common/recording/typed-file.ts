import type { FileAddress } from '../../workers/contract/files.ts'
import type { RecordedInput } from '../../workers/contract/recording.ts'

/** The file that vi or nano has written on this input, with its text. */
export function typedFile(input: RecordedInput | undefined): (FileAddress & { readonly text: string }) | undefined {
  if (input?.type !== 'stdin' || !input.wrote) return undefined
  try {
    const { save } = JSON.parse(input.text) as { readonly save?: unknown }
    return typeof save === 'string' ? { ...input.wrote, text: save } : undefined
  } catch {
    return undefined
  }
}
