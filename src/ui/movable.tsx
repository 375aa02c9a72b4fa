// Content that changes its place in the layout without being mounted again. It is rendered through a portal into one element, and
// the `MovableSlot` that is on screen holds that element. So the reading order follows the layout, as it would not with CSS alone.
import { type FocusEventHandler, type ReactNode, useContext, useLayoutEffect, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { createStore, useStore } from 'zustand'
import { MovableHost } from './movable-host.ts'
import { ToolbarSlot } from './toolbar-slot.ts'

type Slot = { readonly host: HTMLElement | undefined; readonly toolbar: HTMLElement | null }

const fill = { height: '100%' }

/** What had the focus before a move, until the renders of that move are over. It is shared, because one movable can hold another. */
let focused: Element | null = null
/** Unlike a text field, an editable element does not keep its selection. */
let selected: Parameters<Selection['setBaseAndExtent']> | undefined

export class Movable {
  readonly element = document.createElement('div')
  readonly slot = createStore<Slot>(() => ({ host: undefined, toolbar: null }))
  #scrolled: readonly (readonly [Element, number, number])[] = []
  #modal: HTMLDialogElement | null = null

  constructor() {
    Object.assign(this.element.style, fill)
  }

  /** Whether it had the focus before the move that is under way. */
  get hadFocus(): boolean {
    return this.element.contains(focused)
  }

  attach(host: HTMLElement): void {
    host.append(this.element)
    this.slot.setState({ host })
  }

  detach(): void {
    const { element } = this
    if (element.contains(document.activeElement)) {
      focused = document.activeElement
      selected = focused instanceof HTMLElement && focused.isContentEditable ? readSelection() : undefined
      queueMicrotask(() => {
        focused = null
        selected = undefined
      })
    }
    this.#scrolled = [...element.querySelectorAll('*')]
      .filter(({ scrollLeft, scrollTop }) => scrollLeft !== 0 || scrollTop !== 0)
      .map((one) => [one, one.scrollLeft, one.scrollTop])
    this.#modal = element.querySelector('dialog:modal')
    element.remove()
    this.slot.setState({ host: undefined })
  }

  /** Brings back what a browser resets when an element leaves the document. */
  restore(): void {
    // The content may have taken the focus by itself, as a terminal does that has just opened.
    const isFocusLost = this.hadFocus && !this.element.contains(document.activeElement)
    if (this.#modal?.isConnected && this.#modal.open) {
      this.#modal.open = false
      this.#modal.showModal()
    }
    for (const [one, left, top] of this.#scrolled) one.scrollTo({ left, top, behavior: 'instant' })
    if (isFocusLost && focused instanceof HTMLElement) focused.focus({ preventScroll: true })
    if (this.hadFocus && focused === document.activeElement && selected) getSelection()?.setBaseAndExtent(...selected)
    this.#scrolled = []
    this.#modal = null
  }
}

function readSelection(): typeof selected {
  const { anchorNode, anchorOffset = 0, focusNode, focusOffset = 0 } = getSelection() ?? {}
  return anchorNode && focusNode ? [anchorNode, anchorOffset, focusNode, focusOffset] : undefined
}

export function useMovable(): Movable {
  return useState(() => new Movable())[0]
}

/** Where the content appears. At most one slot of a movable is rendered at a time. It passes on its `ToolbarSlot`. */
export function MovableSlot({ of: movable }: { readonly of: Movable }): ReactNode {
  const host = useRef<HTMLDivElement>(null)
  const toolbar = useContext(ToolbarSlot)
  useLayoutEffect(() => {
    if (host.current) movable.attach(host.current)
    return () => movable.detach()
  }, [movable])
  useLayoutEffect(() => {
    movable.slot.setState({ toolbar })
    return () => movable.slot.setState({ toolbar: null })
  }, [movable, toolbar])
  return <div ref={host} style={fill} />
}

type ContentProps = {
  readonly of: Movable
  /** Once it has been shown, it also stays mounted while it has no slot. */
  readonly isKept?: boolean
  readonly onFocus?: FocusEventHandler | undefined
  readonly children: ReactNode
}

export function MovableContent({ of: movable, isKept = false, onFocus, children }: ContentProps): ReactNode {
  const { host, toolbar } = useStore(movable.slot)
  const [wasShown, setWasShown] = useState(false)
  if (host && !wasShown) setWasShown(true)
  // After the children's effects, one of which may have to make the new place interactive.
  useLayoutEffect(() => {
    if (host) movable.restore()
  }, [movable, host])
  if (!host && !(isKept && wasShown)) return null
  return createPortal(
    <div style={fill} onFocusCapture={onFocus}>
      <MovableHost value={host}>
        <ToolbarSlot value={toolbar}>{children}</ToolbarSlot>
      </MovableHost>
    </div>,
    movable.element,
  )
}
