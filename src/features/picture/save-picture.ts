import { currentText } from '../../i18n/text.ts'
import { elementSvg } from './element-svg.ts'
import { faces } from './faces.ts'

export type PictureFormat = 'svg' | 'png'

/** What floats over the chart is no part of the picture. */
const notDrawn = '.react-flow__minimap, .focus-ring, .sr-only'
/** A PNG has that many px for each px of the screen. */
const sharpness = 2

/** The diagram as it is in sight, as a picture. `session` is kept in an SVG, so that it can be opened again. */
export async function diagramPicture(format: PictureFormat, session: string): Promise<Blob> {
  const [diagram, svg] = [diagramOnPage(), diagramSvg(session)]
  if (!diagram || svg === undefined) throw new Error(currentText().picture.noDiagram)
  return format === 'svg' ? new Blob([svg], { type: 'image/svg+xml' }) : png(svg, diagram)
}

/** Undefined: there is no diagram on the page. */
export function diagramSvg(session: string): string | undefined {
  const diagram = diagramOnPage()
  return diagram && elementSvg(diagram, currentText().picture.title, notDrawn, session)
}

function diagramOnPage(): HTMLElement | undefined {
  return document.querySelector<HTMLElement>('#diagram .diagram-pane') ?? undefined
}

async function png(svg: string, { clientWidth, clientHeight }: HTMLElement): Promise<Blob> {
  const image = new Image()
  // An image sees no fonts but its own.
  const dressed = svg.replace('<title>', `<style>${await faces()}</style><title>`)
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(dressed)}`
  await image.decode()
  const canvas = document.createElement('canvas')
  canvas.width = clientWidth * sharpness
  canvas.height = clientHeight * sharpness
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height)
  return new Promise((resolve, reject) =>
    canvas.toBlob((blob) => (blob ? resolve(blob) : reject(new Error(currentText().picture.tooLarge))), 'image/png'),
  )
}
