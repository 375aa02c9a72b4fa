import { setRunNotice } from '../../state/storage/session.ts'

/** Takes a directory or a .tgz that is dropped anywhere on the page. Returns whether it did. */
export function takeDroppedChart(event: DragEvent): boolean {
  // The browser empties the list when the event is over.
  const entry = event.dataTransfer?.items[0]?.webkitGetAsEntry()
  const file = event.dataTransfer?.files[0]
  const source = entry?.isDirectory
    ? (entry as FileSystemDirectoryEntry)
    : file && /\.(tgz|tar\.gz)$/.test(file.name) && file
  if (!source) return false
  void import('./copy-chart.ts')
    .then(({ copyChart }) => copyChart(source))
    .catch(() => setRunNotice({ type: 'chart', name: source.name, outcome: 'unreadable' }))
  return true
}
