import { CircleCheck, CircleX } from 'lucide-react'
import type { ReactNode } from 'react'
import type { CheckResult } from '../../../../workers/contract/lesson.ts'
import { useLessonText, useLocalize } from '../text/use-lesson-text.ts'

/** What a check found. */
export function Conditions({ result }: { readonly result: CheckResult }): ReactNode {
  const text = useLessonText().player
  const localize = useLocalize()
  return (
    <>
      {result.conditions.length > 0 && (
        <ul className="lesson-conditions">
          {result.conditions.map((condition, index) => (
            <li key={index} className={condition.isMet ? 'is-met' : 'is-unmet'}>
              {condition.isMet ? (
                <CircleCheck role="img" aria-label={text.met} />
              ) : (
                <CircleX role="img" aria-label={text.unmet} />
              )}
              {localize(condition.text)}
            </li>
          ))}
        </ul>
      )}
      {result.needs && <p>{(result.isPassed ? text.partlyChecked : text.cannotCheck)(result.needs.join(', '))}</p>}
      {result.detail !== '' && <code className="lesson-output">{result.detail}</code>}
    </>
  )
}
