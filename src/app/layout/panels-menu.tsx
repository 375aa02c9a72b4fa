import type { ReactNode } from 'react'
import { currentText, useText } from '../../i18n/text.ts'
import { enterPanel } from '../../state/workspace.ts'
import { Menu } from '../../ui/menu.tsx'
import type { MenuItem } from '../../ui/popups.tsx'
import { usePanels } from './panels.tsx'

type Props = { readonly extra?: readonly MenuItem[]; readonly icon?: ReactNode }

/** Opens any panel, whether or not it has a tab. */
export function PanelsMenu({ extra, icon }: Props): ReactNode {
  const text = useText('app')
  const panels = usePanels()
  const sections = (['right', 'bottom'] as const).map((dock) => ({
    name: dock,
    items: panels
      .filter((panel) => panel.dock === dock)
      .map(({ name, label, icon }) => ({
        name,
        label: label(currentText()),
        icon,
        onSelect: () => enterPanel(dock, name),
      })),
  }))
  return (
    <Menu
      label={text.menuPanels}
      isLabeled
      icon={icon}
      align="end"
      className="ui-button is-quiet is-small panels-menu"
      items={extra ? [...sections, { name: 'extra', items: extra }] : sections}
    />
  )
}
