import * as commands from '../../bridge/commands.ts'
import type { Action } from '../../state/action.ts'
import { saveFile } from '../../ui/save-file.ts'
import type { PictureFormat } from './save-picture.ts'

export const pictureActions: readonly Action[] = [
  { name: 'save-svg', label: (text) => text.picture.saveSvg, group: 'view', perform: () => void savePicture('svg') },
  { name: 'save-png', label: (text) => text.picture.savePng, group: 'view', perform: () => void savePicture('png') },
  {
    name: 'print',
    label: (text) => text.picture.print,
    keys: 'Mod P',
    group: 'view',
    perform: () => void import('./print.ts').then(({ printDiagram }) => printDiagram()),
  },
]

/** Downloads the diagram as `wheelhouse.svg` or `wheelhouse.png`. */
export async function savePicture(format: PictureFormat): Promise<void> {
  const { diagramPicture } = await import('./save-picture.ts')
  const session = format === 'svg' ? JSON.stringify(await commands.recording()) : ''
  saveFile(await diagramPicture(format, session), `wheelhouse.${format}`)
}
