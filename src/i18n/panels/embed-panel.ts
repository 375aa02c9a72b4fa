import type { TextPart, Translated } from '../part.ts'

const en = {
  tab: 'Embed',
  intro:
    'Turn this cluster into a figure for a post or a slide. The editor previews it, and gives you its code or a picture.',
  fence: 'Text of the figure',
  exact: 'Use the recording instead of commands',
  onlyRecording: 'Commands cannot repeat this cluster, so the figure plays its recording.',
  runTooLong: 'This cluster cannot be put into a figure, so the editor opens on its samples.',
  commands: 'Commands go as written, except where they show a placeholder. Read them before you share.',
  holds: 'The recording has all your commands and files, with those placeholders.',
  locked: 'This cluster has copied files whose credentials cannot be replaced, so the editor opens on its samples.',
  open: 'Open in the figure editor',
}

const ko: Translated<typeof en> = {
  tab: '삽입',
  intro: '이 클러스터를 글이나 슬라이드에 넣을 그림으로 만듭니다. 편집기에서 미리 보고 코드나 이미지로 가져가세요.',
  fence: '그림의 텍스트',
  exact: '명령 대신 클러스터를 재생',
  onlyRecording: '명령으로 재현할 수 없는 실행이라 클러스터를 재생합니다.',
  runTooLong: '그림에 담을 수 없는 실행이라 편집기가 예제 목록으로 열립니다.',
  commands: '명령은 임의의 값으로 바뀐 부분 외에는 그대로 공유됩니다. 공유하기 전에 읽어 보세요.',
  holds: '기록에는 입력한 모든 명령과 파일이 담기며, 위의 값은 임의의 값으로 바뀝니다.',
  locked: '복사한 파일의 자격 증명을 바꿀 수 없는 클러스터라 편집기가 예제 목록으로 열립니다.',
  open: '그림 편집기에서 열기',
}

export const embedPanelText: TextPart<typeof en> = { en, ko }
