import type { TextPart } from '../part.ts'

const en = {
  title: 'Download a real file?',
  fromCommand: (program: string, machine: string) =>
    `${program} on ${machine} asks for a file that the simulation does not have:`,
  fromContainer: (program: string, machine: string) =>
    `${program} in a container on ${machine} asks for a file that the simulation does not have:`,
  fromGit: (machine: string) => `git on ${machine} asks for a repository that the simulation does not have:`,
  fromLesson: (title: string) => `The lesson “${title}” is running a script.`,
  cloneSource: (hosts: string) => `Its files would be fetched from: ${hosts}`,
  files: (count: number) => `Files so far: ${count}`,
  source: 'It would be fetched from:',
  note: (site: string) =>
    `Your browser requests it without cookies, and the file is saved with this cluster. “Allow this site” covers ${site} until you reload, open another cluster or withdraw it in Preferences.`,
  deny: 'Don’t allow',
  allowSite: 'Allow this site',
  allowOnce: 'Allow once',
  fetching: 'Downloading',
  cancel: 'Cancel',
  close: 'Close',
}

const ko: typeof en = {
  title: '실제 파일을 다운로드할까요?',
  fromCommand: (program, machine) => `${machine}의 ${program} 명령이 시뮬레이션에 없는 파일을 요청합니다.`,
  fromContainer: (program, machine) =>
    `${machine}의 컨테이너에서 ${program} 명령이 시뮬레이션에 없는 파일을 요청합니다.`,
  fromGit: (machine) => `${machine}의 git 명령이 시뮬레이션에 없는 저장소를 요청합니다.`,
  fromLesson: (title) => `“${title}” 레슨이 스크립트를 실행하고 있습니다.`,
  cloneSource: (hosts) => `파일은 다음 사이트에서 가져옵니다: ${hosts}`,
  files: (count) => `지금까지 받은 파일: ${count}개`,
  source: '파일은 다음 주소에서 가져옵니다.',
  note: (site) =>
    `브라우저가 쿠키 없이 요청하며, 받은 파일은 현재 클러스터와 함께 저장됩니다. ‘이 사이트 허용’을 선택하면 새로 고치거나 다른 클러스터를 열 때까지 ${site}에 대해 다시 묻지 않습니다. 환경 설정에서 철회할 수 있습니다.`,
  deny: '허용 안 함',
  allowSite: '이 사이트 허용',
  allowOnce: '이번만 허용',
  fetching: '다운로드 중',
  cancel: '취소',
  close: '닫기',
}

export const downloadText: TextPart<typeof en> = { en, ko }
