export const views = {
  menu: '뷰',
  followSteps: '단계에 맞춰 뷰 전환',
  open: '뷰 열기',
  openType: (type: string) => `${type} 뷰`,
  types: {
    diagram: '클러스터',
    app: '애플리케이션',
    workload: '워크로드',
    service: '서비스',
    storage: '스토리지',
    pod: '파드',
    node: '노드',
    apiserver: 'API 서버',
    etcd: 'etcd',
    scheduler: '스케줄러',
    apply: '적용',
  },
}
