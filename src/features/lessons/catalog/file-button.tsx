import { type ReactNode, useRef } from 'react'
import { Button } from '#src/ui/button.tsx'

type Props = {
  /** File types, or `directory`. */
  readonly accept: string
  readonly icon: ReactNode
  readonly isQuiet?: boolean
  readonly isMultiple?: boolean
  readonly children: string
  readonly onChoose: (files: readonly [File, ...File[]]) => void
}

/** A button that opens the browser's file picker. */
export function FileButton({ accept, icon, isQuiet, isMultiple, children, onChoose }: Props): ReactNode {
  const input = useRef<HTMLInputElement>(null)
  return (
    <>
      <Button icon={icon} variant={isQuiet ? 'quiet' : 'normal'} onClick={() => input.current?.click()}>
        {children}
      </Button>
      <input
        ref={input}
        type="file"
        hidden
        multiple={isMultiple}
        {...(accept === 'directory' ? { webkitdirectory: '' } : { accept })}
        onChange={({ target }) => {
          const [first, ...others] = target.files ?? []
          target.value = ''
          if (first) onChoose([first, ...others])
        }}
      />
    </>
  )
}
