import type { Messages } from '../messages.ts'

export const picture: Messages['picture'] = {
  title: 'Wheelhouse의 쿠버네티스 클러스터',
  saveClip: 'GIF 또는 동영상으로 저장…',
  saveSvg: '다이어그램을 SVG로 저장',
  savePng: '다이어그램을 PNG로 저장',
  print: '다이어그램 인쇄',
}
