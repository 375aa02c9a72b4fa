import type { Messages } from '../messages.ts'

export const picture: Messages['picture'] = {
  title: 'Wheelhouse의 쿠버네티스 클러스터',
  saveSvg: '다이어그램을 SVG로 저장',
  savePng: '다이어그램을 PNG로 저장',
  print: '다이어그램 인쇄',
  noDiagram: '저장할 다이어그램이 없습니다.',
  tooLarge: '이 브라우저에서 만들기에는 이미지가 너무 큽니다.',
}
