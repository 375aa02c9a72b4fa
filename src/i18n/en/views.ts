export const views = {
  menu: 'Views',
  followSteps: 'Let walkthroughs switch views',
  open: 'Open a view',
  openType: (type: string) => `${type} view`,
  types: {
    diagram: 'Cluster',
    app: 'Application',
    workload: 'Workload',
    service: 'Service',
    storage: 'Storage',
    pod: 'Pod',
    node: 'Node',
    apiserver: 'API server',
    etcd: 'etcd',
    scheduler: 'Scheduler',
    apply: 'Apply',
  },
}
