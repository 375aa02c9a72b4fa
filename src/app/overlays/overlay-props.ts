import type { Action } from '../../state/action.ts'

export type OverlayProps = { readonly actions: readonly Action[]; readonly onClose: () => void }
