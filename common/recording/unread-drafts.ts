// Release 1.0 brought the editor's drafts along to each new run. One may hold a secret, so it is shared only once the run has read it.
import type { RecordedInput, Recording } from '../../workers/contract/recording.ts'

type UnreadDraft = Extract<RecordedInput, { type: 'save' }> & { readonly isCarried: true }

export function isUnreadDraft(input: RecordedInput): input is UnreadDraft {
  return input.type === 'save' && input.isCarried === true && input.result === undefined
}

/** Such a draft or an untouched example, which a script that repeats the run does not need. */
export function isUnusedSave(input: RecordedInput): boolean {
  return input.type === 'save' && Boolean(input.isCarried || input.isExample) && input.result === undefined
}

/** `omitted` names the files that are missing as a result. */
export function withoutUnreadDrafts(whole: Recording): { recording: Recording; omitted: string[] } {
  const { inputs, base, checkpoint, ...rest } = whole
  const first = inputs.findIndex(isUnreadDraft)
  if (first < 0) return { recording: whole, omitted: [] }
  const omitted = new Set<string>()
  for (const input of inputs)
    if (isUnreadDraft(input)) omitted.add(input.name)
    else if (input.type === 'save') omitted.delete(input.name)
    else if (input.type === 'apply') omitted.delete(input.savesTo ?? input.file)
  // A later checkpoint may hold a draft anywhere, as in an image that `COPY .` has built.
  const earlier = Object.entries({ base, checkpoint }).filter(([, one]) => one && one.inputCount <= first)
  return { recording: { ...rest, ...Object.fromEntries(earlier), inputs: blankDrafts(inputs) }, omitted: [...omitted] }
}

/** Every input keeps its index. A draft that a command may have listed or deleted becomes an empty file, so that the command still succeeds. */
function blankDrafts(inputs: readonly RecordedInput[]): RecordedInput[] {
  return inputs.map((input, index) => {
    if (!isUnreadDraft(input)) return input
    const parts = input.name.split('/')
    const isNamed = inputs.slice(index).some((later) => {
      const line = later.type === 'exec' ? later.line : later.type === 'stdin' ? later.text : ''
      return (
        /\b(ls|rm|mv|cd|chmod|stat|du|find|test|tree)\b|\[ /.test(line) &&
        [...parts, '*'].some((part) => line.includes(part))
      )
    })
    return { atMs: input.atMs, type: 'save', name: isNamed ? input.name : '', text: '' }
  })
}
