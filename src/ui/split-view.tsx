import { type ReactNode, useEffect, useState } from 'react'
import { Group, Panel, Separator, usePanelRef } from 'react-resizable-panels'
import { classNames } from './class-names.ts'
import './split-view.css'

export type SplitViewProps = {
  readonly label: string
  readonly direction: 'row' | 'column'
  /** The size of the second pane in px. If undefined, the pane that `closes` takes the size of its content. */
  readonly size: number | undefined
  readonly closes?: 'first' | 'second'
  readonly min: number
  readonly max: number
  readonly onResize: (size: number) => void
  readonly first: ReactNode
  readonly second: ReactNode
}

/** Two panes with a separator that can be dragged or moved with the arrow keys. */
export function SplitView(props: SplitViewProps): ReactNode {
  const { direction, size, min, max, closes = 'second' } = props
  const second = usePanelRef()
  const [initialSize] = useState(size ?? min)
  const isClosed = size === undefined
  useEffect(() => {
    if (size === undefined) return
    // The group registers a separator that has just appeared in a render of its own.
    const frame = requestAnimationFrame(() => second.current?.resize(size))
    return () => cancelAnimationFrame(frame)
  }, [second, size])
  const reportSize = (): void => {
    if (second.current) props.onResize(Math.round(second.current.getSize().inPixels))
  }
  return (
    <Group
      className={classNames('ui-split', isClosed && `is-${closes}-closed`)}
      orientation={direction === 'row' ? 'horizontal' : 'vertical'}
      disabled={isClosed}
      onLayoutChanged={(_, { isUserInteraction }) => {
        if (isUserInteraction) requestAnimationFrame(reportSize)
      }}
    >
      <Panel className="ui-split-pane" minSize="25%">
        {props.first}
      </Panel>
      {!isClosed && <Separator className="ui-split-bar" aria-label={props.label} disableDoubleClick />}
      <Panel
        className="ui-split-pane"
        panelRef={second}
        defaultSize={initialSize}
        minSize={min}
        maxSize={max}
        groupResizeBehavior="preserve-pixel-size"
      >
        {props.second}
      </Panel>
    </Group>
  )
}
