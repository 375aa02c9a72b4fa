import type { FieldError } from '../apimachinery/field-error.ts'

type UpdateRule<T> = (object: T, old: T) => FieldError[]

/** Update validation that loads with the first update, for a kind's `openForUpdate` and `validateUpdate`. */
export function lazyUpdate<T>(load: () => Promise<UpdateRule<T>>): {
  readonly open: () => Promise<unknown>
  readonly validate: UpdateRule<T>
} {
  let rule: UpdateRule<T> | undefined
  return {
    open: async () => {
      rule = await load()
      return { rule }
    },
    validate: (object, old) => {
      if (!rule) throw new Error('the rules of what may change are not there')
      return rule(object, old)
    },
  }
}
