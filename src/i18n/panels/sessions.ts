import { josa } from '#common/wording/ko/josa.ts'
import type { TextPart, Translated } from '../part.ts'

const en = {
  title: 'Clusters',
  close: 'Close',
  current: 'Current cluster',
  nameLabel: 'Name of this cluster',
  namePlaceholder: 'Enter a name',
  kept: {
    'not-yet': 'Autosave starts with your first action.',
    kept: 'Saved automatically in this browser.',
    'no-storage': 'Browser storage is full or unavailable. Save the cluster as a file before you leave.',
  },
  save: 'Save as a file',
  import: 'Open a file',
  importHint: 'A saved cluster, or recording.json from wheelhouse serve',
  fresh: 'New cluster',
  list: 'Saved clusters',
  empty: 'No saved clusters yet.',
  untitled: 'Untitled cluster',
  actions: (n: number) => (n === 1 ? '1 action' : `${n} actions`),
  open: 'Open',
  openNamed: (name: string) => `Open ${name}`,
  rename: (name: string) => `Rename ${name}`,
  exportNamed: (name: string) => `Save ${name} as a file`,
  remove: (name: string) => `Delete ${name}`,
  removeSure: 'Delete this cluster?',
  yes: 'Delete',
  no: 'Cancel',
  inHand: 'Current',
  gone: 'This cluster was deleted or cannot be read.',
  notRenamed: 'The name could not be saved.',
  storage:
    'Clusters stay in this browser until you delete them. A browser may clear its storage, so save important ones as files.',
  changeStudent: 'Change the student',
  erase: {
    title: 'Erase my work',
    detail:
      'This deletes all your clusters, files, lessons, progress, homework, exams and command history from this browser, in every tab. Other students’ work stays. It cannot be undone.',
    confirm: 'Erase everything',
    failed: (cause: string) =>
      `Not everything was erased (${cause}). Clear this site's data in the browser's settings.`,
  },
  moved: {
    title: 'This cluster is open in another tab',
    detail:
      'That tab has all your work, and only one tab can save it. Take the cluster back with its latest changes, or go on with a copy of what you see here.',
    takeOver: 'Continue in this tab',
    copy: 'Open a copy',
    copied: 'This is now a copy, because another tab has the original. Both are under Clusters.',
  },
  opened: {
    link: (name: string) => (name === '' ? 'Opened a shared cluster.' : `Opened the shared cluster “${name}”.`),
    file: (name: string) => `Opened “${name}” from a file.`,
    session: (name: string) => (name === '' ? 'Reopened a saved cluster.' : `Reopened “${name}”.`),
  },
  replayed: {
    same: (actions: string) => `${actions} replayed exactly as recorded.`,
    equivalent: (actions: string) => `${actions} replayed with the same results.`,
    restored: (actions: string) => `The results of ${actions} were restored from a checkpoint.`,
    different: (actions: string) =>
      `${actions} replayed, with different results: the cluster was recorded in another version of Wheelhouse.`,
    unknown: (actions: string) => `${actions} replayed.`,
  },
  fullHistory: 'The full history is available.',
  rebuildable: 'Click the timeline before that to rebuild the rest.',
  historyFrom: (time: string) => `The history begins at ${time}.`,
  historyGap: {
    long: 'Commands that were running have ended.',
    changed: 'A replay in this version of Wheelhouse gave other results than those that were saved.',
    earlier: 'The cluster was restored from a checkpoint when it was opened before.',
  },
  missing: (names: string, more: number) =>
    `It lacks objects that the sender’s cluster has: ${names}${more > 0 ? ` and ${more} more` : ''}.`,
  ownKept: 'Your previous cluster is saved.',
  backToOwn: 'Return to it',
  incompleteLink: 'This link was cut off or changed on its way. Ask for the whole link, or for the cluster as a file.',
  unreadable: {
    link: (at: string) => `This link is not a valid cluster (${at}). Your saved clusters are unchanged.`,
    file: (at: string) =>
      at === 'picture'
        ? 'This SVG is only a picture, and holds no cluster. Ask for a link or a saved cluster.'
        : `This file is not a valid cluster (${at}). Nothing was changed.`,
  },
  discardTitle: 'Discard the current cluster?',
  wouldLose: 'The current cluster could not be saved in this browser. Opening another will discard it.',
  openAnyway: 'Open anyway',
  last: (name: string, when: string) => `Continue “${name}” from ${when}?`,
  crashed: (name: string) => `“${name}” was not opened, because the page closed unexpectedly while opening it.`,
  recovered: (name: string) =>
    `Each cluster now has its own files. The editor’s earlier tabs are in the cluster “${name}”.`,
}

export type SessionsText = Translated<typeof en>

const ko: Translated<typeof en> = {
  title: '클러스터 목록',
  close: '닫기',
  current: '현재 클러스터',
  nameLabel: '클러스터 이름',
  namePlaceholder: '이름 입력',
  kept: {
    'not-yet': '작업을 시작하면 이 브라우저에 자동 저장됩니다.',
    kept: '이 브라우저에 자동 저장되고 있습니다.',
    'no-storage': '브라우저 저장 공간이 가득 찼거나 사용할 수 없습니다. 페이지를 닫기 전에 파일로 저장하세요.',
  },
  save: '파일로 저장',
  import: '파일 열기',
  importHint: '저장한 클러스터 또는 wheelhouse serve의 recording.json',
  fresh: '새 클러스터',
  list: '저장된 클러스터',
  empty: '저장된 클러스터가 없습니다.',
  untitled: '이름 없는 클러스터',
  actions: (n) => `작업 ${n}개`,
  open: '열기',
  openNamed: (name) => `${name} 열기`,
  rename: (name) => `${name} 이름 바꾸기`,
  exportNamed: (name) => `${name} 파일로 저장`,
  remove: (name) => `${name} 삭제`,
  removeSure: '삭제할까요?',
  yes: '삭제',
  no: '취소',
  inHand: '사용 중',
  gone: '삭제되었거나 읽을 수 없는 클러스터입니다.',
  notRenamed: '이름을 저장하지 못했습니다.',
  storage:
    '클러스터는 직접 삭제할 때까지 이 브라우저에 남습니다. 브라우저가 저장 공간을 비울 수 있으니 중요한 것은 파일로 저장하세요.',
  changeStudent: '학생 바꾸기',
  erase: {
    title: '내 작업 지우기',
    detail:
      '이 브라우저의 모든 탭에서 클러스터, 파일, 레슨, 진행 상황, 과제, 시험, 명령 기록을 삭제합니다. 다른 학생의 작업은 남습니다. 되돌릴 수 없습니다.',
    confirm: '모두 지우기',
    failed: (cause) => `일부를 지우지 못했습니다(${cause}). 브라우저 설정에서 이 사이트의 데이터를 삭제하세요.`,
  },
  moved: {
    title: '이 클러스터가 다른 탭에서 열려 있습니다',
    detail:
      '모든 작업은 그 탭에 있으며, 한 탭에서만 저장할 수 있습니다. 최신 변경 사항과 함께 이 탭으로 가져오거나, 지금 보이는 상태의 사본으로 계속하세요.',
    takeOver: '이 탭에서 계속',
    copy: '사본 열기',
    copied: '원본이 다른 탭에 열려 있어 사본으로 계속합니다. 둘 다 클러스터 목록에 있습니다.',
  },
  opened: {
    link: (name) => (name === '' ? '공유된 클러스터를 열었습니다.' : josa`공유된 클러스터 “${name}”을 열었습니다.`),
    file: (name) => josa`파일에서 “${name}”을 열었습니다.`,
    session: (name) => (name === '' ? '저장된 클러스터를 다시 열었습니다.' : josa`“${name}”을 다시 열었습니다.`),
  },
  replayed: {
    same: (actions) => josa`${actions}를 기록된 그대로 재생했습니다.`,
    equivalent: (actions) => josa`${actions}를 재생했고 결과가 기록과 같습니다.`,
    restored: (actions) => `${actions}의 결과를 체크포인트에서 복구했습니다.`,
    different: (actions) => josa`${actions}를 재생했지만 다른 버전의 Wheelhouse에서 기록되어 결과가 다릅니다.`,
    unknown: (actions) => josa`${actions}를 재생했습니다.`,
  },
  fullHistory: '타임라인 전체를 볼 수 있습니다.',
  rebuildable: '타임라인에서 그 앞을 클릭하면 나머지를 다시 만듭니다.',
  historyFrom: (time) => `타임라인은 ${time}부터 볼 수 있습니다.`,
  historyGap: {
    long: '실행 중이던 명령은 종료되었습니다.',
    changed: '이 버전의 Wheelhouse에서 재생한 결과가 저장된 결과와 달랐습니다.',
    earlier: '이전에 열 때 체크포인트에서 복원된 클러스터입니다.',
  },
  missing: (names, more) =>
    `보낸 사람의 클러스터에 있는 다음 오브젝트가 없습니다: ${names}${more > 0 ? ` 외 ${more}개` : ''}.`,
  ownKept: '이전 클러스터는 저장되어 있습니다.',
  backToOwn: '돌아가기',
  incompleteLink: '링크가 전달되는 중에 잘렸거나 바뀌었습니다. 전체 링크나 클러스터 파일을 요청하세요.',
  unreadable: {
    link: (at) => `링크의 클러스터가 올바르지 않습니다(${at}). 저장된 클러스터는 그대로 있습니다.`,
    file: (at) =>
      at === 'picture'
        ? '이 SVG는 그림일 뿐이며 클러스터가 들어 있지 않습니다. 링크나 저장한 클러스터를 요청하세요.'
        : `올바른 클러스터 파일이 아닙니다(${at}). 변경된 내용은 없습니다.`,
  },
  discardTitle: '현재 클러스터를 버릴까요?',
  wouldLose: '현재 클러스터를 브라우저에 저장하지 못했습니다. 다른 클러스터를 열면 현재 클러스터가 사라집니다.',
  openAnyway: '그래도 열기',
  last: (name, when) => josa`${when}에 저장한 “${name}”을 이어서 진행할까요?`,
  crashed: (name) => josa`지난번에 열 때 페이지가 비정상 종료되어 “${name}”을 열지 않았습니다.`,
  recovered: (name) => `이제 클러스터마다 파일이 따로 있습니다. 이전 편집기 탭은 “${name}” 클러스터에 있습니다.`,
}

export const sessionsText: TextPart<typeof en> = { en, ko }
