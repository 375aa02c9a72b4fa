import { Trash2, Zap } from 'lucide-react'
import type { ReactNode } from 'react'
import { podText } from '#src/i18n/bundled/views/pod.ts'
import { useText } from '#src/i18n/text.ts'
import { Menu } from '#src/ui/menu.tsx'
import { CommandButton, kubectl, useRunCommand } from '../kit/command.tsx'
import type { ViewProps } from '../kit/view-definition.ts'

export function PodActions({ model }: ViewProps<'pod'>): ReactNode {
  const text = useText(podText)
  const run = useRunCommand()
  const { pod, machine, machineState, containers, deletedAtMs } = model
  if (deletedAtMs !== undefined) return null
  const running = machineState === 'cut-off' ? [] : containers.filter(({ pid }) => pid !== undefined)
  // From inside a container, its first process cannot be sent SIGKILL.
  const crashLine = (pid = 0): string => `ssh ${machine} sudo kill -9 ${pid}`
  return (
    <>
      {running.length > 1 ? (
        <Menu
          label={text.crash}
          isLabeled
          icon={<Zap />}
          className="ui-button is-normal is-small"
          items={running.map(({ name, pid }) => ({
            name,
            label: text.crashContainer(name),
            onSelect: () => run?.(crashLine(pid)),
          }))}
        />
      ) : (
        <CommandButton icon={<Zap />} isDisabled={!running[0]} line={running[0] ? crashLine(running[0].pid) : ''}>
          {text.crash}
        </CommandButton>
      )}
      <CommandButton
        icon={<Trash2 />}
        isDisabled={pod.goneAtMs !== undefined}
        line={kubectl(`delete pod ${pod.name}`, pod)}
      >
        {text.delete}
      </CommandButton>
    </>
  )
}
