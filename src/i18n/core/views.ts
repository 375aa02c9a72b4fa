import type { TextPart, Translated } from '../part.ts'

const en = {
  menu: 'View',
  switch: 'Picture',
  followSteps: 'Let stories switch views',
  open: 'Open a view',
  openType: (type: string) => `${type} view`,
  types: {
    diagram: 'Cluster',
    app: 'Application',
    sequence: 'Sequence',
    path: 'Path',
    ships: 'Your pods',
    workload: 'Workload',
    service: 'Service',
    storage: 'Storage',
    pod: 'Pod',
    node: 'Node',
    image: 'Image',
    apiserver: 'API server',
    etcd: 'etcd',
    scheduler: 'Scheduler',
    apply: 'Apply',
    charts: 'Charts',
  },
}

export type ViewsText = Translated<typeof en>

const ko: Translated<typeof en> = {
  menu: '보기',
  switch: '그림',
  followSteps: '단계에 맞춰 뷰 전환',
  open: '뷰 열기',
  openType: (type: string) => `${type} 뷰`,
  types: {
    diagram: '클러스터',
    app: '애플리케이션',
    sequence: '시퀀스',
    path: '경로',
    ships: '내 파드',
    workload: '워크로드',
    service: '서비스',
    storage: '스토리지',
    pod: '파드',
    node: '노드',
    image: '이미지',
    apiserver: 'API 서버',
    etcd: 'etcd',
    scheduler: '스케줄러',
    apply: '적용',
    charts: '차트',
  },
}

export const viewsText: TextPart<typeof en> = { en, ko }
