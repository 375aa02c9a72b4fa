import { Ellipsis } from 'lucide-react'
import { type ReactNode, useLayoutEffect, useRef, useState } from 'react'
import { kitText } from '../../i18n/bundled/views/kit.ts'
import { useText } from '../../i18n/text.ts'
import { classNames } from '../../ui/class-names.ts'
import { IconButton } from '../../ui/icon-button.tsx'

/** The header's buttons. Where focused-view.css limits them to one row, a toggle shows those that do not fit. */
export function ViewActions({ children }: { readonly children: ReactNode }): ReactNode {
  const text = useText(kitText)
  const row = useRef<HTMLDivElement>(null)
  const [overflows, setOverflows] = useState(false)
  const [isExpanded, setIsExpanded] = useState(false)
  // biome-ignore lint/correctness/useExhaustiveDependencies: other children can have another size
  useLayoutEffect(() => {
    const element = row.current
    if (element && !isExpanded) setOverflows(element.scrollHeight > 1.5 * element.clientHeight)
  }, [children, isExpanded])
  return (
    <>
      <div ref={row} className={classNames('view-actions', isExpanded && 'is-expanded')}>
        {children}
      </div>
      {overflows && (
        <div className="view-actions is-toggle">
          <IconButton
            size="small"
            label={text.moreActions}
            icon={<Ellipsis />}
            aria-expanded={isExpanded}
            onClick={() => setIsExpanded(!isExpanded)}
          />
        </div>
      )}
    </>
  )
}
