import { type FormEvent, type ReactNode, useRef, useState } from 'react'
import { Button } from '#src/ui/button.tsx'
import { useRunCommand } from './command.tsx'

type PromptButtonProps = {
  readonly icon: ReactNode
  readonly children: ReactNode
  /** Names the field. */
  readonly label: string
  readonly initial: string
  /** What the field accepts, as an HTML pattern. It must admit nothing that the shell would interpret. */
  readonly pattern: string
  readonly submit: string
  readonly lineOf: (value: string) => string
}

/** A direct action that needs one value. It shows the command while the value is typed. */
export function PromptButton({
  icon,
  children,
  label,
  initial,
  pattern,
  submit,
  lineOf,
}: PromptButtonProps): ReactNode {
  const run = useRunCommand()
  const opener = useRef<HTMLButtonElement>(null)
  const [value, setValue] = useState<string>()
  if (!run) return null
  const close = (): void => {
    setValue(undefined)
    opener.current?.focus()
  }
  const onSubmit = (event: FormEvent): void => {
    event.preventDefault()
    close()
    run(lineOf(value ?? ''))
  }
  return (
    <>
      <Button
        ref={opener}
        size="small"
        icon={icon}
        aria-expanded={value !== undefined}
        onClick={() => setValue(value === undefined ? initial : undefined)}
      >
        {children}
      </Button>
      {value !== undefined && (
        <form className="view-prompt" onSubmit={onSubmit}>
          <label>
            {label}
            <input
              // biome-ignore lint/a11y/noAutofocus: the field appears because the user asked for it.
              autoFocus
              required
              spellCheck={false}
              autoCapitalize="off"
              pattern={pattern}
              value={value}
              onChange={(event) => setValue(event.target.value)}
              onKeyDown={(event) => {
                if (event.key !== 'Escape') return
                event.preventDefault()
                close()
              }}
            />
          </label>
          <Button type="submit" size="small" variant="primary">
            {submit}
          </Button>
          <code>{lineOf(value)}</code>
        </form>
      )}
    </>
  )
}
