import { X } from 'lucide-react'
import { type ReactNode, useEffect, useRef } from 'react'
import { IconButton } from './icon-button.tsx'
import { maxQrLength, QrCode } from './qr-code.tsx'
import './qr-screen.css'

type Props = {
  /** Undefined while it is being made, or if there is none. */
  readonly link: string | undefined
  readonly title: string
  readonly closeLabel: string
  readonly onClose: () => void
  /** Notes and buttons beside the code. */
  readonly children?: ReactNode
}

/** Longer addresses cannot be copied by hand. */
const maxShownLength = 120

/** A QR code that fills the window, for the back row of a room. */
export function QrScreen({ link, title, closeLabel, onClose, children }: Props): ReactNode {
  const dialog = useRef<HTMLDialogElement>(null)
  useEffect(() => {
    const element = dialog.current
    element?.showModal()
    element?.focus()
    return () => element?.close()
  }, [])
  return (
    <dialog
      ref={dialog}
      className="qr-screen"
      aria-label={title}
      tabIndex={-1}
      onCancel={(event) => {
        event.preventDefault()
        // React would pass it on to the dialog that opened this one.
        event.stopPropagation()
        onClose()
      }}
    >
      {link !== undefined && link.length <= maxQrLength && <QrCode text={link} label={title} />}
      <div className="qr-screen-side">
        <h2>{title}</h2>
        {link !== undefined && link.length <= maxShownLength && <code>{link.replace(/^https?:\/\//, '')}</code>}
        {children}
        <IconButton label={closeLabel} icon={<X />} onClick={onClose} />
      </div>
    </dialog>
  )
}
