// The page's overlay dialogs by name, each loaded on first use.

import { type ComponentType, lazy, type ReactNode } from 'react'
import type { DialogName } from '../../state/panel-names.ts'
import { rareActions } from '../rare-actions.ts'
import type { OverlayProps } from './overlay-props.ts'

const overlays: Readonly<Record<DialogName, ComponentType<OverlayProps>>> = {
  palette: lazy(async () => ({ default: (await import('./palette-overlay.tsx')).PaletteOverlay })),
  help: lazy(async () => ({ default: (await import('./help-overlay.tsx')).HelpOverlay })),
  glossary: lazy(async () => ({ default: (await import('./help-overlay.tsx')).HelpOverlay })),
  share: lazy(async () => ({ default: (await import('./share-overlay.tsx')).ShareOverlay })),
  picture: lazy(async () => ({ default: (await import('./share-overlay.tsx')).PictureOverlay })),
  sessions: lazy(async () => ({
    default: (await import('../../features/sessions/sessions-dialog.tsx')).SessionsDialog,
  })),
  student: lazy(async () => ({
    default: (await import('../../features/lessons/student/student-dialog.tsx')).StudentDialog,
  })),
  builder: lazy(async () => ({ default: (await import('../../features/builder/builder-dialog.tsx')).BuilderDialog })),
  'new-cluster': lazy(async () => ({ default: (await import('./new-cluster-overlay.tsx')).NewClusterOverlay })),
  lessons: lazy(async () => {
    const [{ CatalogDialog }] = await Promise.all([
      import('../../features/lessons/catalog/catalog-dialog.tsx'),
      import('../lessons.ts'),
    ])
    return { default: CatalogDialog }
  }),
  'lesson-author': lazy(async () => {
    const [{ AuthorDialog }] = await Promise.all([
      import('../../features/lessons/author/author-dialog.tsx'),
      import('../lessons.ts'),
    ])
    return { default: AuthorDialog }
  }),
  import: lazy(async () => ({ default: (await import('./import-overlay.tsx')).ImportOverlay })),
  offline: lazy(async () => ({ default: (await import('./offline-overlay.tsx')).OfflineOverlay })),
  failures: lazy(async () => ({
    default: (await import('../../features/views/traffic/client-dialogs.tsx')).FailuresDialog,
  })),
  compare: lazy(async () => ({
    default: (await import('../../features/timeline/compare-dialog.tsx')).CompareDialog,
  })),
  experiment: lazy(async () => ({
    default: (await import('../../features/views/experiment/experiment-dialog.tsx')).ExperimentDialog,
  })),
  preferences: lazy(async () => ({
    default: (await import('../../features/preferences/preferences-dialog.tsx')).PreferencesDialog,
  })),
}

export function NamedOverlay({ name, ...props }: OverlayProps & { readonly name: DialogName }): ReactNode {
  const Overlay = overlays[name]
  return <Overlay {...props} actions={[...props.actions, ...rareActions]} />
}
