import { X } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { actionText } from '../../i18n/explain/actions.ts'
import { useText } from '../../i18n/text.ts'
import { Button } from '../../ui/button.tsx'
import { IconButton } from '../../ui/icon-button.tsx'
import { Menu } from '../../ui/menu.tsx'
import type { Effect, Prompt } from '../direct-action.ts'

type Props = {
  readonly prompt: Prompt
  readonly onSubmit: (effect: Effect, value: string) => void
  readonly onCancel: () => void
}

/** Asks for an action's value, and shows the command as it is typed. */
export function PromptForm({ prompt, onSubmit, onCancel }: Props): ReactNode {
  const text = useText(actionText)
  const [value, setValue] = useState(prompt.initial)
  const [second, setSecond] = useState(prompt.second?.initial)
  const { numeric } = prompt
  const line = prompt.lineOf(value, second)
  return (
    <>
      <form
        className="bar-actions"
        onSubmit={(event) => {
          event.preventDefault()
          onSubmit(numeric ? { fault: numeric.faultOf(Number(value)) } : { line }, value)
        }}
        onKeyDown={(event) => {
          if (event.key !== 'Escape') return
          event.preventDefault()
          onCancel()
        }}
      >
        <input
          ref={focusAndSelect}
          required
          {...(numeric && { type: 'number', step: 'any', min: numeric.min, max: numeric.max })}
          aria-label={prompt.label}
          spellCheck={false}
          autoCapitalize="off"
          value={value}
          onChange={(event) => setValue(event.target.value)}
        />
        {prompt.second && (
          <input
            required
            aria-label={prompt.second.label}
            value={second}
            onChange={(event) => setSecond(event.target.value)}
          />
        )}
        <Button type="submit" size="small" variant="primary">
          {text.run}
        </Button>
        {prompt.choices && (
          <Menu
            label={prompt.choices.label}
            className="ui-button is-quiet is-small"
            isLabeled
            items={prompt.choices.items.map((one) => ({
              name: one.value,
              label: one.label,
              onSelect: () => onSubmit({ line: prompt.lineOf(one.value) }, one.value),
            }))}
          />
        )}
        <IconButton size="small" label={text.cancel} icon={<X />} onClick={onCancel} />
      </form>
      <p className="bar-preview is-prompt">
        <span>{prompt.second ? `${prompt.label} · ${prompt.second.label}` : prompt.label}</span>
        {line && <code>$ {line}</code>}
      </p>
    </>
  )
}

function focusAndSelect(input: HTMLInputElement | null): void {
  input?.focus({ preventScroll: true })
  input?.select()
}
