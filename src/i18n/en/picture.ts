export const picture = {
  title: 'A Kubernetes cluster in Wheelhouse',
  saveClip: 'Save a GIF or a video…',
  saveSvg: 'Save the diagram as SVG',
  savePng: 'Save the diagram as PNG',
  print: 'Print the diagram',
}
