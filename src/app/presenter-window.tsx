import { createRoot } from 'react-dom/client'
import { Markdown } from '../features/lessons/text/markdown.tsx'
import { channelOf } from '../features/presenter/channel.ts'
import { PresenterPage } from '../features/presenter/presenter-page.tsx'

export function openPresenterWindow(root: HTMLElement, id: string): void {
  createRoot(root).render(
    <PresenterPage
      channel={channelOf(id)}
      markdown={(text, isInline = false) => <Markdown text={{ en: text }} isInline={isInline} />}
    />,
  )
}
