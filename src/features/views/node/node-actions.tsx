import { Plug, Power, Square, Unplug } from 'lucide-react'
import type { ReactNode } from 'react'
import { partition, power, requestFault, unit } from '#src/bridge/faults.ts'
import { nodeText } from '#src/i18n/bundled/views/node.ts'
import { useText } from '#src/i18n/text.ts'
import { Button } from '#src/ui/button.tsx'
import { Menu } from '#src/ui/menu.tsx'
import { useRunCommand } from '../kit/command.tsx'
import type { ViewProps } from '../kit/view-definition.ts'

/** Where a daemon's systemd unit has another name. */
const unitNames: Readonly<Record<string, string>> = { dockerd: 'docker', 'cri-dockerd': 'cri-docker' }

export function NodeActions({ model: { machine, chain } }: ViewProps<'node'>): ReactNode {
  const text = useText(nodeText)
  const run = useRunCommand()
  const { name, on, role } = machine
  const isCut = machine.partition !== 'none'
  const isControlPlane = role === 'control-plane'
  const items = chain
    .filter((link) => on && link.state !== 'missing' && link.name !== 'dockershim')
    .map((link) => {
      const unitName = unitNames[link.name] ?? link.name
      const verb = link.state === 'running' ? 'stop' : 'start'
      return {
        name: unitName,
        label: text[verb](unitName),
        // ssh cannot reach a machine that is cut off.
        onSelect: () =>
          isCut
            ? requestFault(unit(unitName, name, verb === 'start'))
            : run?.(`ssh ${name} sudo systemctl ${verb} ${unitName}`),
      }
    })
  return (
    <>
      {items.length > 0 && (
        <Menu label={text.units} isLabeled icon={<Square />} className="ui-button is-normal is-small" items={items} />
      )}
      <Button
        size="small"
        icon={isCut ? <Plug /> : <Unplug />}
        onClick={() => requestFault(partition(name, isCut ? 'none' : 'both', isControlPlane))}
      >
        {isCut ? text.reconnect : text.cut}
      </Button>
      <Button size="small" icon={<Power />} onClick={() => requestFault(power(name, isControlPlane, !on))}>
        {on ? text.powerOff : text.powerOn}
      </Button>
    </>
  )
}
