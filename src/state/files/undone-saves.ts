import { typedFile } from '#common/recording/typed-file.ts'
import type { FileAddress } from '#workers/contract/files.ts'
import type { RecordedInput, SaveOrigin } from '#workers/contract/recording.ts'

export type Save = FileAddress &
  SaveOrigin & {
    readonly text: string
    /** vi or nano has written it elsewhere than in a home directory. */
    readonly isOutsideHome?: boolean
  }

/** What the editor, vi and nano have written in a run, in order. */
export function savesIn(inputs: readonly RecordedInput[]): Save[] {
  return inputs
    .flatMap((input): Save | [] => {
      if (input.type === 'save') return input
      if (input.type === 'apply') return { name: input.savesTo ?? '', text: input.text }
      const typed = typedFile(input)
      return typed ? { ...typed, isOutsideHome: typed.name.startsWith('/') } : []
    })
    .filter(({ name }) => name !== '')
}

/** The last save of each file in `before`, where `now` has only an earlier one or none. Another branch's own version stays. */
export function undoneSaves(before: readonly Save[], now: readonly Save[]): Save[] {
  const keyOf = ({ machine, name }: Save): string => `${machine}:${name}`
  const latest = (saves: readonly Save[]): Map<string, Save> => new Map(saves.map((save) => [keyOf(save), save]))
  const kept = latest(now)
  return [...latest(before)].flatMap(([key, save]) => {
    const own = kept.get(key)?.text
    const isEarlier = own === undefined || before.some((one) => keyOf(one) === key && one.text === own)
    return !save.isCarried && !save.isExample && own !== save.text && isEarlier ? save : []
  })
}
