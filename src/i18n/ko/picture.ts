import type { Messages } from '../messages.ts'

export const picture: Messages['picture'] = {
  title: 'Wheelhouse의 쿠버네티스 클러스터',
  saveClip: 'GIF 또는 동영상으로 저장…',
  saveSvg: '다이어그램을 SVG로 저장',
  savePng: '다이어그램을 PNG로 저장',
  print: '다이어그램 인쇄',
  noDiagram: '저장할 다이어그램이 없습니다.',
  noVideo:
    '이 브라우저에서는 H.264, VP9, VP8로 인코딩할 수 없습니다. 동영상에는 WebCodecs와 HTTPS 또는 localhost가 필요합니다. GIF로 저장하세요.',
  tooLarge: '이 브라우저에서 만들기에는 이미지가 너무 큽니다.',
}
