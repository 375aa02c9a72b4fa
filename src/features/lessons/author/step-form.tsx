import { Trash2, X } from 'lucide-react'
import type { ReactNode } from 'react'
import type { ObjectCheck } from '../../../../lesson/object-checks.ts'
import type { LessonDraft, StepDraft } from '../../../../lesson/write-lesson.ts'
import { IconButton } from '../../../ui/icon-button.tsx'
import { Toggle } from '../../../ui/toggle.tsx'
import { useLessonText, useLocalize } from '../text/use-lesson-text.ts'
import { removeStep, updateDraft } from './draft.ts'

type Props = {
  readonly draft: LessonDraft
  readonly step: StepDraft
  readonly index: number
  readonly available: readonly ObjectCheck[]
}

export function StepForm({ draft, step, index, available }: Props): ReactNode {
  const { author: text, player } = useLessonText()
  const localize = useLocalize()
  const change = (changes: Partial<StepDraft>): void =>
    updateDraft({ steps: draft.steps.map((one, at) => (at === index ? { ...one, ...changes } : one)) })
  const unused = available.filter(({ command }) => !step.checks.some((check) => check.command === command))
  return (
    <fieldset className="author-step lesson-stack" aria-label={player.step(index + 1)}>
      <div className="lesson-row">
        <span className="lesson-number">{index + 1}</span>
        <input
          className="lesson-input"
          aria-label={text.stepTitle}
          value={step.title}
          onChange={({ target }) => change({ title: target.value })}
        />
        {draft.steps.length > 1 && (
          <IconButton label={text.removeStep} icon={<Trash2 />} onClick={() => removeStep(draft, index)} />
        )}
      </div>
      <div className="lesson-row">
        <label className="lesson-field">
          {text.instructions}
          <textarea
            className="lesson-input"
            rows={3}
            value={step.text}
            onChange={({ target }) => change({ text: target.value })}
          />
        </label>
        <label className="lesson-field">
          {text.notes}
          <textarea
            className="lesson-input"
            rows={3}
            value={step.notes}
            onChange={({ target }) => change({ notes: target.value })}
          />
        </label>
      </div>
      <Toggle checked={step.showsCommands} onChange={(showsCommands) => change({ showsCommands })}>
        {text.showsCommands}
      </Toggle>
      <div className="lesson-row">
        {step.checks.map((check) => (
          <span key={check.command} className="author-check">
            {localize(check.text)}
            <IconButton
              size="small"
              label={text.removeCheck(localize(check.text))}
              icon={<X />}
              onClick={() => change({ checks: step.checks.filter((other) => other !== check) })}
            />
          </span>
        ))}
        <select
          className="lesson-input"
          aria-label={text.addCheck}
          value=""
          onChange={({ target }) =>
            change({ checks: [...step.checks, ...unused.filter(({ command }) => command === target.value)] })
          }
        >
          <option value="">{text.addCheck}</option>
          {unused.map((check) => (
            <option key={check.command} value={check.command}>
              {localize(check.text)}
            </option>
          ))}
        </select>
      </div>
    </fieldset>
  )
}
