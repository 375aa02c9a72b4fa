// Direct actions. Each is a command line, so that the learner sees the kubectl behind it and the run records it.
import { createContext, type ReactNode, useContext } from 'react'
import { Button } from '#src/ui/button.tsx'

/** Undefined where nothing can be changed, as in the other branch of a comparison. */
export const CommandContext = createContext<((line: string) => void) | undefined>(undefined)

export function useRunCommand(): ((line: string) => void) | undefined {
  return useContext(CommandContext)
}

/** Leaves out the namespace `default`, as a person would. */
export function kubectl(args: string, { namespace }: { readonly namespace: string }): string {
  return `kubectl ${args}${namespace === '' || namespace === 'default' ? '' : ` -n ${namespace}`}`
}

type CommandButtonProps = {
  readonly line: string
  readonly icon?: ReactNode
  /** Needed if the button has no text. */
  readonly label?: string
  readonly isDisabled?: boolean
  readonly children?: ReactNode
}

/** A button that runs `line`, and shows it as its tooltip. */
export function CommandButton({ line, icon, label, isDisabled = false, children }: CommandButtonProps): ReactNode {
  const run = useRunCommand()
  if (!run) return null
  return (
    <Button
      size="small"
      icon={icon}
      aria-label={label}
      data-tooltip={line}
      disabled={isDisabled}
      onClick={() => run(line)}
    >
      {children}
    </Button>
  )
}
