import { SquareTerminal } from 'lucide-react'
import type { ReactNode } from 'react'
import { useText } from '../../i18n/text.ts'
import { runInNewTab } from '../../state/input/command-request.ts'
import { shellCommandFor } from '../../state/input/terminal-target.ts'
import { useSelection } from '../../state/views/selection.ts'
import { IconButton } from '../../ui/icon-button.tsx'

/** Opens a terminal tab on the selected machine or pod. */
export function TerminalButton(): ReactNode {
  const text = useText('terminal')
  const command = shellCommandFor(useSelection((selection) => selection.target))
  if (command === undefined) return null
  return (
    <IconButton
      label={text.open}
      keys="t"
      variant="primary"
      icon={<SquareTerminal />}
      onClick={() => runInNewTab(command)}
    />
  )
}
