import { Component, type ReactNode, Suspense } from 'react'

type Props = {
  readonly children: ReactNode
  readonly fallback?: ReactNode
  /** Shown after an error. Default: `fallback`. */
  readonly failed?: ReactNode
  readonly onError?: () => void
}

/** Suspense that also contains errors, so that a chunk that fails to load does not unmount the rest of the page. */
export class LazyBoundary extends Component<Props, { readonly hasFailed: boolean }> {
  override state = { hasFailed: false }

  static getDerivedStateFromError(): { hasFailed: boolean } {
    return { hasFailed: true }
  }

  override componentDidCatch(): void {
    this.props.onError?.()
  }

  override render(): ReactNode {
    const { children, fallback, failed = fallback } = this.props
    return this.state.hasFailed ? failed : <Suspense fallback={fallback}>{children}</Suspense>
  }
}
