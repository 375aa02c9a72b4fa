import { Ellipsis, ScanSearch } from 'lucide-react'
import { type ReactNode, useRef } from 'react'
import type { Target } from '#workers/contract/target.ts'
import { actionText } from '../../i18n/explain/actions.ts'
import { useText } from '../../i18n/text.ts'
import { useCan, usePageLayout } from '../../state/mode/use-can.ts'
import { select } from '../../state/views/selection.ts'
import { useWindowLayout } from '../../state/window-layout.ts'
import { changeWorkspace, showPanel, showStageOnly, useWorkspace } from '../../state/workspace.ts'
import { Button } from '../../ui/button.tsx'
import { classNames } from '../../ui/class-names.ts'
import { Menu } from '../../ui/menu.tsx'
import { chooseAction, menuItems } from '../choose-action.tsx'
import { type DirectAction, lineOf } from '../direct-action.ts'
import { useFittingCount } from './use-fitting-count.ts'
import { useSlots } from './use-slots.ts'

type Props = {
  /** Changes when the buttons may be laid out again. */
  readonly id: string
  readonly target: Target
  readonly actions: readonly DirectAction[]
  /** Gets the name of the action under the pointer or the focus, or ''. */
  readonly onPoint: (name: string) => void
  /** Called on Escape, before the page clears the selection. */
  readonly onLeave: () => void
}

export function ActionButtons({ id, target, actions, onPoint, onLeave }: Props): ReactNode {
  const text = useText(actionText)
  const hasPanels = useCan('openPanels')
  const { slots: wanted, hasMenu } = useSlots(id, actions, hasPanels)
  const row = useRef<HTMLDivElement>(null)
  const count = useFittingCount(
    row,
    wanted.map(({ label }) => label),
  )
  const slots = wanted.slice(0, count)
  const others = actions.filter(({ name }) => !slots.some((slot) => slot.name === name))
  const choose = (action: DirectAction): void => {
    onPoint('')
    if (!action.isDisabled) chooseAction(target, action)
  }
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: Escape only moves the focus out of the buttons.
    <div className="bar-actions" onKeyDown={({ key }) => key === 'Escape' && onLeave()}>
      <div ref={row} className="bar-buttons">
        {slots.map((slot) => {
          const action = actions.find(({ name }) => name === slot.name) ?? { ...slot, isDisabled: true }
          return (
            <button
              key={slot.name}
              type="button"
              className={classNames(
                'ui-button is-normal is-small',
                action.symbol && 'is-symbol',
                slot.oppositeLabel && 'has-opposite',
              )}
              data-first-label={slot.symbol ?? [slot.label, slot.oppositeLabel].join('\n').trim()}
              aria-label={action.label}
              aria-description={lineOf(action)}
              // Unlike `disabled`, this keeps the focus after Delete.
              aria-disabled={action.isDisabled}
              onPointerEnter={({ pointerType }) => pointerType === 'mouse' && onPoint(slot.name)}
              onPointerLeave={() => onPoint('')}
              onFocus={({ currentTarget }) => currentTarget.matches(':focus-visible') && onPoint(slot.name)}
              onBlur={() => onPoint('')}
              onClick={() => choose(action)}
            >
              <span>{action.symbol ?? action.label}</span>
            </button>
          )
        })}
      </div>
      {(hasMenu || count < wanted.length) && (
        <Menu
          label={text.all}
          icon={<Ellipsis />}
          className="ui-button is-normal is-small"
          isDisabled={others.length === 0}
          items={menuItems(others, choose)}
        />
      )}
      {hasPanels && <DetailsButton target={target} />}
    </div>
  )
}

function DetailsButton({ target }: { readonly target: Target }): ReactNode {
  const text = useText(actionText)
  const layout = useWindowLayout()
  const home = usePageLayout('instructions') ? 'lesson' : 'editor'
  const isBehind = useWorkspace(({ frontDock }) => layout === 'stacked' && home === 'editor' && frontDock !== 'right')
  const isOpen = useWorkspace(({ phone, right, isRightOpen, isStage }) =>
    layout === 'phone' ? phone === 'inspector' : isRightOpen && !isStage && !isBehind && right === 'inspector',
  )
  const close = (): void => changeWorkspace({ right: home, frontDock: 'bottom', phone: 'diagram' })
  const open = (): void => {
    select(target)
    showStageOnly(false)
    showPanel('right', 'inspector')
  }
  return (
    <Button
      size="small"
      className="bar-details"
      icon={<ScanSearch />}
      aria-pressed={isOpen}
      onClick={isOpen ? close : open}
    >
      <span>{text.details}</span>
    </Button>
  )
}
