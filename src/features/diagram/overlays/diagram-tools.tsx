import { SlidersHorizontal } from 'lucide-react'
import { lazy, type ReactNode, useEffect, useState } from 'react'
import { useText } from '../../../i18n/text.ts'
import { requestView, useViewRequest } from '../../../state/view-request.ts'
import { changeWorkspace, groupings, useWorkspace } from '../../../state/workspace.ts'
import { LazyBoundary } from '../../../ui/lazy-boundary.tsx'
import { Menu } from '../../../ui/menu.tsx'
import type { MenuEntry } from '../../../ui/popups.tsx'
import type { Camera } from '../viewport/use-camera.ts'

const Legend = lazy(async () => ({ default: (await import('./legend.tsx')).Legend }))
const DiagramSearch = lazy(async () => ({ default: (await import('./diagram-search.tsx')).DiagramSearch }))

/** The diagram's Display menu, and the legend and search field that it opens. */
export function DiagramTools({ camera }: { readonly camera: Camera }): ReactNode {
  const text = useText('diagram')
  const showsSystem = useWorkspace((workspace) => workspace.showsSystem)
  const grouping = useWorkspace((workspace) => workspace.grouping)
  const [hasLegend, setHasLegend] = useState(false)
  // Counts the requests, so that each one puts the focus in the field.
  const [searches, setSearches] = useState(0)
  useEffect(
    () =>
      useViewRequest.subscribe(({ request, count }) => {
        if (request?.type === 'search') setSearches(count)
      }),
    [],
  )
  const items: readonly MenuEntry[] = [
    { name: 'zoom-in', label: text.zoomIn, keys: '+', onSelect: () => camera.zoomBy(1.3) },
    { name: 'zoom-out', label: text.zoomOut, keys: '-', onSelect: () => camera.zoomBy(1 / 1.3) },
    { name: 'fit', label: text.fit, keys: '0', onSelect: camera.fit },
    {
      name: 'details',
      items: [
        { name: 'search', label: text.searchLabel, keys: '/', onSelect: () => requestView({ type: 'search' }) },
        {
          name: 'system',
          label: text.showSystem,
          keys: 'h',
          isToggle: true,
          checked: showsSystem,
          onSelect: () => changeWorkspace({ showsSystem: !showsSystem }),
        },
        {
          name: 'legend',
          label: text.legend,
          isToggle: true,
          checked: hasLegend,
          onSelect: () => setHasLegend(!hasLegend),
        },
      ],
    },
    {
      name: 'grouping',
      label: text.grouping.label,
      isInline: true,
      items: groupings.map((each) => ({
        name: each,
        label: text.grouping.by[each],
        checked: each === grouping,
        onSelect: () => changeWorkspace({ grouping: each }),
      })),
    },
  ]
  return (
    <>
      <div className="diagram-tools">
        <Menu label={text.display} isLabeled icon={<SlidersHorizontal />} align="end" items={items} />
      </div>
      <LazyBoundary>{hasLegend && <Legend onClose={() => setHasLegend(false)} />}</LazyBoundary>
      <LazyBoundary>{searches > 0 && <DiagramSearch key={searches} onClose={() => setSearches(0)} />}</LazyBoundary>
    </>
  )
}
