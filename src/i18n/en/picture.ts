export const picture = {
  title: 'A Kubernetes cluster in Wheelhouse',
  saveClip: 'Save a GIF or a video…',
  saveSvg: 'Save the diagram as SVG',
  savePng: 'Save the diagram as PNG',
  print: 'Print the diagram',
  noDiagram: 'There is no diagram to save.',
  noVideo:
    'This browser cannot encode H.264, VP9 or VP8 here. Video needs WebCodecs, and HTTPS or localhost. Save a GIF instead.',
  tooLarge: 'The image is too large for this browser.',
}
