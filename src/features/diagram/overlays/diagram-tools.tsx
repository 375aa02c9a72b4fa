import { Activity, Boxes, Group, LandPlot, Map as MapIcon, Minus, Plus, Scan, Search, Ship, X } from 'lucide-react'
import { lazy, type ReactNode, useEffect, useRef, useState } from 'react'
import { useText } from '../../../i18n/text.ts'
import { useCluster } from '../../../state/cluster-store.ts'
import { search, useSelection } from '../../../state/selection.ts'
import { useViewRequest } from '../../../state/view-request.ts'
import { changeWorkspace, type Grouping, groupings, useWorkspace } from '../../../state/workspace.ts'
import { classNames } from '../../../ui/class-names.ts'
import { IconButton } from '../../../ui/icon-button.tsx'
import { LazyBoundary } from '../../../ui/lazy-boundary.tsx'
import { Menu } from '../../../ui/menu.tsx'
import { matches } from '../layout/search.ts'
import type { Camera } from '../viewport/use-camera.ts'

const Legend = lazy(async () => ({ default: (await import('./legend.tsx')).Legend }))

/** The diagram's buttons, legend and search field. */
export function DiagramTools({ camera }: { readonly camera: Camera }) {
  const text = useText('diagram')
  const showsSystem = useWorkspace((workspace) => workspace.showsSystem)
  const [hasLegend, setHasLegend] = useState(false)
  return (
    <>
      <div className="diagram-tools">
        <IconButton className="zoom" label={text.zoomIn} keys="+" icon={<Plus />} onClick={() => camera.zoomBy(1.3)} />
        <IconButton
          className="zoom"
          label={text.zoomOut}
          keys="-"
          icon={<Minus />}
          onClick={() => camera.zoomBy(1 / 1.3)}
        />
        <IconButton label={text.fit} keys="0" icon={<Scan />} onClick={camera.fit} />
        <GroupingMenu />
        <IconButton
          label={text.showSystem}
          keys="h"
          icon={<Activity />}
          aria-pressed={showsSystem}
          onClick={() => changeWorkspace({ showsSystem: !showsSystem })}
        />
        <IconButton
          label={text.legend}
          icon={<MapIcon />}
          aria-expanded={hasLegend}
          onClick={() => setHasLegend(!hasLegend)}
        />
      </div>
      <LazyBoundary>{hasLegend && <Legend onClose={() => setHasLegend(false)} />}</LazyBoundary>
      <DiagramSearch />
    </>
  )
}

const icons: Readonly<Record<Grouping, ReactNode>> = {
  machine: <Ship />,
  namespace: <Group />,
  owner: <Boxes />,
  zone: <LandPlot />,
}

/** Chooses how pods and machines are grouped. */
function GroupingMenu() {
  const text = useText('diagram').grouping
  const grouping = useWorkspace((workspace) => workspace.grouping)
  return (
    <Menu
      label={text.label}
      className={classNames('ui-icon-button is-quiet is-medium', grouping !== 'machine' && 'is-grouped')}
      icon={icons[grouping === 'machine' ? 'namespace' : grouping]}
      items={groupings.map((each) => ({
        name: each,
        label: text.by[each],
        icon: icons[each],
        checked: each === grouping,
        onSelect: () => changeWorkspace({ grouping: each }),
      }))}
    />
  )
}

function DiagramSearch() {
  const text = useText('diagram')
  const [isOpen, setIsOpen] = useState(false)
  const field = useRef<HTMLInputElement>(null)
  const words = useSelection((selection) => selection.search)
  const found = useCluster((cluster) => {
    if (words === '') return 0
    let count = 0
    for (const plural of ['pods', 'services'])
      for (const uid of cluster.byPlural.get(plural) ?? []) {
        const object = cluster.objects.get(uid)
        if (object && matches(object, words)) count++
      }
    return count
  })
  useEffect(
    () =>
      useViewRequest.subscribe(({ request }) => {
        if (request?.type !== 'search') return
        setIsOpen(true)
        requestAnimationFrame(() => field.current?.focus())
      }),
    [],
  )
  if (!isOpen) return null
  const close = () => {
    search('')
    setIsOpen(false)
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: <search> isn't known to React's types yet.
    <div className="diagram-search" role="search">
      <Search aria-hidden="true" />
      <input
        ref={field}
        type="text"
        aria-label={text.searchLabel}
        placeholder={text.searchPlaceholder}
        value={words}
        onChange={(event) => search(event.target.value)}
        onKeyDown={(event) => {
          event.stopPropagation()
          if (event.key === 'Escape') close()
        }}
      />
      <span role="status">{words && text.found(found)}</span>
      <IconButton label={text.closeSearch} size="small" icon={<X />} onClick={close} />
    </div>
  )
}
