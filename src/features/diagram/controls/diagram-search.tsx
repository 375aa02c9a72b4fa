import { Search, X } from 'lucide-react'
import { type ReactNode, useEffect, useRef } from 'react'
import { useText } from '#src/i18n/text.ts'
import { useCluster } from '#src/state/cluster/cluster-store.ts'
import { search, useSelection } from '#src/state/views/selection.ts'
import { IconButton } from '#src/ui/icon-button.tsx'
import { matches } from '../layout/pods/search.ts'

export function DiagramSearch({ onClose }: { readonly onClose: () => void }): ReactNode {
  const text = useText('diagram')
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
  useEffect(() => field.current?.focus(), [])
  const close = () => {
    search('')
    onClose()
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
