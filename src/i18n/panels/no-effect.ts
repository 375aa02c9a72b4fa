import type { TextPart } from '../part.ts'

const en = {
  learnMore: 'Learn more',
  heading: 'These settings have no effect in this simulation. The rest keeps running.',
  replaced: 'These containers need something that is not simulated. Stand-ins run in their place.',
  passed: 'Probes or hooks of these containers need something that is not simulated. They count as passed.',
  limit: 'These programs reached a limit of the simulation.',
  missing: 'These programs used something that is not simulated. The rest keeps running.',
  guess: 'These results are assumed, because an image is not simulated.',
  otherCluster: (tool: string) =>
    `You can start a new cluster with ${tool}'s own nodes and storage. If you switch, your files are copied, and this cluster stays under Clusters.`,
  startCluster: (tool: string) => `New ${tool} cluster`,
  reset:
    'This cluster opened from a checkpoint, so these programs started again and their variables were reset. Files and objects are unchanged.',
  stopped:
    'These programs stalled the simulation and were stopped. The rest of the cluster is unchanged. Fix them, then deploy or run them again.',
}

const ko: typeof en = {
  learnMore: '자세히 (영문)',
  heading: '다음 설정은 이 시뮬레이션에서 효과가 없습니다. 나머지는 계속 실행됩니다.',
  replaced: '다음 컨테이너에 필요한 기능이 시뮬레이션되지 않아 대체 컨테이너가 실행됩니다.',
  passed: '다음 컨테이너의 프로브나 훅에 필요한 기능이 시뮬레이션되지 않아 성공으로 처리합니다.',
  limit: '다음 프로그램이 시뮬레이션의 한도에 도달했습니다.',
  missing: '다음 프로그램이 시뮬레이션되지 않는 기능을 사용했습니다. 나머지는 계속 실행됩니다.',
  guess: '이미지가 시뮬레이션되지 않아 다음 결과는 가정한 것입니다.',
  otherCluster: (tool) =>
    `${tool} 고유의 노드와 스토리지로 새로 시작할 수 있습니다. 전환하면 파일이 복사되고, 현재 클러스터는 클러스터 목록에 남습니다.`,
  startCluster: (tool) => `새 ${tool} 클러스터`,
  reset:
    '클러스터를 체크포인트에서 열었으므로 다음 프로그램이 다시 시작되고 변수가 초기화되었습니다. 파일과 오브젝트는 그대로입니다.',
  stopped:
    '다음 프로그램이 시뮬레이션을 멈추게 하여 중지했습니다. 나머지 클러스터는 그대로입니다. 수정한 뒤 다시 배포하거나 실행하세요.',
}

export const noEffectText: TextPart<typeof en> = { en, ko }
