import { defineCause } from './cause.ts'
import { code } from './wording.ts'

export const autoscalerCauses = {
  'no-metrics': defineCause({
    summary: 'An autoscaler needs resource metrics, and the cluster has no metrics-server.',
    basis: 'cluster',
    title: () => ({ en: 'This cluster has no metrics-server.', ko: '이 클러스터에는 metrics-server가 없습니다.' }),
  }),
  'no-request': defineCause<{ workload: string; container: string; resource: string }>({
    summary: 'An autoscaler targets the utilization of a resource that a container does not request.',
    basis: 'manifest',
    title: ({ workload, container, resource }) => ({
      en: `The container ${code(container)} of ${code(workload)} has no ${code(resource)} request, so utilization cannot be computed.`,
      ko: `${code(workload)}의 ${code(container)} 컨테이너에 ${code(resource)} 요청량이 없어 사용률을 계산할 수 없습니다.`,
    }),
  }),
}
