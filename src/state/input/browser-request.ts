// The address that some part of the page wants to see in the Browser panel, which loads lazily.
import { create } from 'zustand'
import { showPanel } from '../workspace.ts'

export const useBrowserRequest = create<{ readonly url: string | undefined }>(() => ({ url: undefined }))

export function openInBrowser(url: string): void {
  useBrowserRequest.setState({ url })
  showPanel('bottom', 'browser')
}

export function takeBrowserRequest(): string | undefined {
  const { url } = useBrowserRequest.getState()
  useBrowserRequest.setState({ url: undefined })
  return url
}
