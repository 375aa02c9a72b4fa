import type { ReactNode } from 'react'
import { useText } from '../../i18n/text.ts'
import { currentCluster, useCluster } from '../../state/cluster/cluster-store.ts'
import { useSelection } from '../../state/views/selection.ts'
import { homeView, openView, pinView, useShownView } from '../../state/views/shown-view.ts'
import { viewLabel } from '../../state/views/view-label.ts'
import { controlPlaneViews, latestSchedulerView, viewsOf } from '../../state/views/views-of.ts'
import { MenuPopup, type MenuPopupProps } from '../../ui/popups.tsx'

/** The menu lists the newest objects of these kinds. Any other is reached by selecting it. */
const listedPlurals = [
  'deployments',
  'statefulsets',
  'daemonsets',
  'cronjobs',
  'jobs',
  'services',
  'persistentvolumeclaims',
  'pods',
  'nodes',
]
const maxPerKind = 2

export function ViewMenuPopup(props: MenuPopupProps): ReactNode {
  const text = useText('views')
  const { name: shown, isPinned } = useShownView()
  const target = useSelection((selection) => selection.target)
  useCluster(({ byPlural }) => listedPlurals.map((plural) => byPlural.get(plural)?.at(-1)).join())
  const schedulerView = useCluster(() => latestSchedulerView()[0] ?? homeView)
  const names = new Set([
    homeView,
    'app',
    shown,
    ...(target ? viewsOf(target) : []),
    ...newestViews(),
    schedulerView,
    ...Object.values(controlPlaneViews),
  ])
  return (
    <MenuPopup
      {...props}
      items={[
        ...[...names].map((name) => ({
          name,
          label: viewLabel(name, text),
          checked: name === shown,
          onSelect: () => openView(name),
        })),
        {
          name: 'follow',
          label: text.followSteps,
          isToggle: true,
          checked: !isPinned,
          onSelect: () => pinView(!isPinned),
        },
      ]}
    />
  )
}

function newestViews(): readonly string[] {
  const { byPlural, objects } = currentCluster()
  const isUsers = (uid: string): boolean => {
    const { namespace = '', name = '', owner = '' } = objects.get(uid) ?? {}
    return !/^(kube-|local-path-)/.test(namespace) && name !== 'kubernetes' && owner === ''
  }
  return listedPlurals
    .flatMap((plural) => (byPlural.get(plural) ?? []).filter(isUsers).slice(-maxPerKind))
    .flatMap((uid) => viewsOf({ type: 'object', uid }).slice(0, 1))
}
