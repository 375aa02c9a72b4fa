import type { steps as english } from '../en/steps.ts'
import { step, type Values } from '../step.ts'
import { actSteps } from './act-steps.ts'
import { renamePart, withoutParts } from './closed-parts.ts'
import { plainError } from './errors.ts'
import { hopSteps } from './hop-steps.ts'
import { josa } from './josa.ts'
import { kindName } from './kind-name.ts'
import { resultSteps } from './result-steps.ts'
import { actor, object, pods } from './step-phrases.ts'

const toleration = (v: Values): string => (v['tolerated'] ? ` 파드에 ${v['tolerated']} 톨러레이션이 있습니다.` : '')

export const steps: typeof english = {
  sentences: {
    ...actSteps,
    ...resultSteps,
    send: step('kubectl이 요청 전송', (v) => {
      if (v['fields'] === 'restartedAt' && v['value'])
        return josa`${actor(v)}가 API 서버에 ${object(v)}의 파드 템플릿에 적힌 재시작 시각을 바꾸도록 요청합니다.`
      const change = `의 ${v['fields']} 값을 ${v['value'] ? josa`${v['value']}로 ` : ''}바꾸도록`
      return josa`${actor(v)}가 API 서버에 ${object(v)}${v['method'] === 'POST' ? ' 생성을' : change} 요청합니다.`
    }),
    admit: step(
      'API 서버가 요청 검사',
      () => 'API 서버가 요청자의 신원과 권한을 확인한 뒤 어드미션과 유효성 검사를 수행합니다.',
    ),
    store: step(
      'etcd에 저장',
      (v) => josa`etcd가 ${v['name']} ${kindName(v['kind'])}를 저장합니다. 아직은 의도한 상태만 바뀌었습니다.`,
    ),
    'create-replica-set': step(
      '컨트롤러가 레플리카셋 생성',
      (v) => `${kindName(v['ownerKind'])} 컨트롤러가 이를 감지하고 레플리카가 ${v['to']}개인 레플리카셋을 만듭니다.`,
    ),
    'create-job': step(
      '컨트롤러가 잡 생성',
      (v) => `“${v['schedule']}” 일정이 되어 크론잡 컨트롤러가 ${v['name']} 잡을 만듭니다.`,
    ),
    'create-pod': step('컨트롤러가 파드 생성', (v) =>
      v['pinnedTo']
        ? `데몬셋 컨트롤러는 ${v['selector'] || '조건에 맞는'} 노드마다 파드를 하나씩 두므로 ${v['pinnedTo']}에 둘 ${v['name']} 파드를 만듭니다.`
        : josa`파드가 부족하므로 ${kindName(v['ownerKind'])} 컨트롤러가 ${pods(v)}를 만듭니다. 아직 Pending 상태입니다.`,
    ),
    schedule: step('스케줄러가 필터링과 점수 계산', (v) =>
      v['isPinned']
        ? `데몬셋이 파드를 ${v['node']}에 고정했으므로 스케줄러는 그 노드에 맞는지만 확인합니다.`
        : v['feasible'] === 1
          ? `스케줄러의 필터를 ${v['node']} 노드만 통과해 점수를 매길 필요가 없습니다.${toleration(v)}`
          : josa`스케줄러가 노드를 필터링하고(${v['evaluated']}개 중 ${v['feasible']}개 통과) 점수를 매겨 ${v['node']}를 고릅니다.${toleration(v)}`,
    ),
    unschedulable: step(
      '알맞은 노드 없음',
      (v) =>
        `스케줄러가 파드에 맞는 노드를 찾지 못합니다. ${v['message']}${v['taints'] ? ` 톨러레이션이 없는 테인트: ${v['taints']}` : ''}`,
    ),
    bind: step(
      '스케줄러가 파드 바인딩',
      (v) => `스케줄러가 API 서버를 통해 파드를 ${v['node']}에 바인딩합니다. 노드와 직접 통신하지는 않습니다.`,
    ),
    kubelet: step('kubelet이 파드 감지', (v) => `${v['node']}의 kubelet이 워치로 파드를 전달받고 실행을 준비합니다.`),
    pull: step(
      'containerd가 이미지 다운로드',
      (v) => `${v['node']}의 containerd가 레지스트리에서 ${v['image']} 이미지를 가져옵니다.`,
    ),
    'image-present': step(
      '노드에 있는 이미지 사용',
      (v) => `${v['node']}에 ${v['image']} 이미지가 이미 있어 containerd가 가져오지 않습니다.`,
    ),
    init: step('초기화 컨테이너 실행', (v) =>
      v['isSidecar']
        ? `kubelet이 ${v['container']} 사이드카를 먼저 시작합니다. 주 컨테이너와 함께 계속 실행됩니다.`
        : `kubelet이 ${v['container']} 초기화 컨테이너를 시작합니다. 주 컨테이너는 이 컨테이너가 성공할 때까지 기다립니다.`,
    ),
    start: step(
      '컨테이너 시작',
      (v) =>
        `${v['node']}의 kubelet이 ${v['mounted'] ? `${v['mounted']} 볼륨을 마운트하고 ` : ''}containerd를 통해 ${Number(v['count']) > 1 ? `${v['count']}개 중 ` : ''}${v['container']} 컨테이너를 시작합니다.`,
    ),
    ready: step(
      '파드 준비 완료',
      (v) => josa`kubelet이 ${v['name']}를 Ready로 보고합니다. 이제 ${v['ip']}에서 트래픽을 받을 수 있습니다.`,
    ),
    finished: step('파드 종료', (v) => `${v['name']} 파드가 ${v['phase']} 상태로 끝났으며 재시작되지 않습니다.`),
    warning: step(
      '경고 발생',
      (v) => `${v['name']}에 대한 ${v['source'] ? `${v['source']}의 ` : ''}경고: ${plainError(v['message'])}`,
    ),

    'new-replica-set': step(
      '새 레플리카셋 생성',
      (v) => `파드 템플릿이 바뀌어 디플로이먼트 컨트롤러가 레플리카가 ${v['to']}개인 새 레플리카셋을 만듭니다.`,
    ),
    'scale-up': step(
      '현재 레플리카셋 확장',
      (v) => `디플로이먼트 컨트롤러가 ${v['name']} 레플리카셋을 ${v['from']}개에서 ${v['to']}개로 늘립니다.`,
    ),
    'new-pod-ready': step('새 파드 준비 완료', (v) => `현재 템플릿으로 만든 ${v['name']} 파드가 Ready가 되었습니다.`),
    'scale-down': step(
      '이전 레플리카셋 축소',
      (v) =>
        `${v['strategy'] === 'Recreate' ? 'Recreate 전략이므로 먼저' : v['isUnavailable'] ? '사용할 수 없는 파드가 있어' : '사용 가능한 파드가 충분하므로'} 디플로이먼트 컨트롤러가 기존 레플리카셋을 ${v['from']}개에서 ${v['to']}개로 줄입니다.`,
    ),
    repeat: step('같은 과정 반복', () => '모든 레플리카가 현재 템플릿으로 바뀔 때까지 이 과정을 반복합니다.'),
    'rollout-complete': step(
      '롤아웃 완료',
      (v) => `롤아웃이 끝났습니다. ${v['name']}의 모든 레플리카가 최신 상태이며 사용 가능합니다.`,
    ),

    'send-delete': step(
      'kubectl이 파드 삭제 요청',
      (v) =>
        josa`${actor(v)}가 API 서버에 ${v['name']} 파드 ${v['method'] === 'POST' ? '축출을' : '삭제를'} 요청합니다.`,
    ),
    terminating: step('파드 종료 시작', (v) =>
      v['seconds'] === 0
        ? '유예 기간이 0초이므로 API 서버는 컨테이너가 멈추기를 기다리지 않습니다.'
        : `파드는 바로 사라지지 않고 Terminating 상태가 됩니다. 유예 기간은 ${v['seconds']}초입니다.`,
    ),
    'endpoint-removed': step(
      '서비스에서 파드 제외',
      (v) =>
        `${v['isUnselected'] ? '셀렉터와 맞지 않아 ' : ''}${v['name']} 파드가 ${v['service']} 서비스의 준비된 엔드포인트에서 빠집니다.`,
    ),
    stop: step('기존 컨테이너 중지', (v) =>
      v['seconds'] === 0
        ? `${v['node']}의 kubelet이 containerd를 통해 ${v['name']}의 ${v['container']} 컨테이너를 즉시 강제 종료합니다.`
        : `${v['node']}의 kubelet이 containerd를 통해 ${v['name']}에 종료 신호(기본값 SIGTERM)를 보냅니다. ${v['container']} 컨테이너는 ${v['seconds']}초 안에 끝나야 합니다.`,
    ),
    removed: step('삭제한 파드 제거', (v) => `API 서버가 etcd에서 ${v['name']} 파드를 제거합니다.`),
    'not-replaced': step(
      '대체 파드 없음',
      (v) => `${v['name']} 파드가 제거되었습니다. 소유한 컨트롤러가 없어 다시 생성되지 않습니다.`,
    ),
    replace: step(
      '컨트롤러가 대체 파드 생성',
      (v) => josa`파드가 부족해지자 ${kindName(v['ownerKind'])} 컨트롤러가 ${v['name']}를 새로 만듭니다.`,
    ),

    ...hopSteps,
    'dns-query': step(
      '클라이언트가 이름 조회',
      (v) => josa`${v['client']}가 네임 서버에 ${v['name']}의 주소를 묻습니다.`,
    ),
    'dns-response': step('CoreDNS가 응답', (v) => josa`CoreDNS가 주소 ${v['address']}를 알려 줍니다.`),
    'dns-failed': step(
      '이름을 찾지 못함',
      (v) => `${v['name']} 조회 결과가 ${v['code']}입니다. 서비스의 이름과 네임스페이스를 확인하세요.`,
    ),
    'connect-direct': step(
      '클라이언트가 접속',
      (v) => josa`${v['client']}가 ${v['service']} 파드의 주소 ${v['address']}에 직접 접속합니다.`,
    ),
    'connect-local': step(
      '클라이언트가 접속',
      (v) => `연결이 ${v['service']} 파드 안에서 이루어집니다. 한 파드의 컨테이너는 IP 주소와 localhost를 공유합니다.`,
    ),
    connect: step(
      '클라이언트가 접속',
      (v) => josa`${v['client']}가 ${v['address']}에 접속합니다. 특정 파드가 아닌 서비스의 주소입니다.`,
    ),
    'connect-outside': step(
      '클라이언트가 접속',
      (v) => `클라이언트가 ${v['service']} 서비스의 외부 주소 ${v['address']}에 접속합니다.`,
    ),
    endpoints: step(
      '서비스의 엔드포인트',
      (v) =>
        `${v['service']} 서비스에 준비된 엔드포인트가 ${v['count']}개 있습니다. kube-proxy의 규칙이 그중 하나를 고릅니다.`,
    ),
    deliver: step(
      '컨테이너가 수신',
      (v) => `${v['name']} 파드의 ${v['container']} 컨테이너가 ${v['address']}에서 대기하다가 연결을 받습니다.`,
    ),
    connected: step('연결 성공', (v) => `패킷이 ${v['name']}에 도착하고 응답도 돌아옵니다.`),
    respond: step('파드가 응답', (v) => {
      const response = josa`${v['name']}가 HTTP ${v['status']}로 응답합니다.`
      if (v['isClientPending']) return `${response} 클라이언트는 이미 실행 중이며, API의 상태는 조금 늦게 갱신됩니다.`
      if (v['isSameNode']) return `${response} 클라이언트가 같은 노드에 있어 요청이 노드를 벗어나지 않았습니다.`
      return `${response} 이 요청은 API 서버를 거치지 않았습니다.`
    }),
    'no-endpoints': step(
      '엔드포인트 없음',
      (v) => `${v['service']} 서비스에 Ready 파드가 없어 연결이 거부됩니다. 셀렉터와 파드 상태를 확인하세요.`,
    ),
    'request-failed': step('요청 실패', (v) => `요청이 전달되지 않았습니다: ${v['reason']}`),

    'node-off': step('노드 전원 꺼짐', (v) => `${v['node']}의 전원이 꺼져 모든 컨테이너가 즉시 멈춥니다.`),
    'node-partitioned': step(
      '노드 네트워크 단절',
      (v) => `${v['node']}의 네트워크가 끊겼습니다. 컨테이너는 계속 실행됩니다.`,
    ),
    'node-kubelet-down': step(
      'kubelet 중지',
      (v) => `${v['node']}의 kubelet이 멈춰 이 노드의 컨테이너가 관리되지 않습니다.`,
    ),
    'heartbeats-stop': step(
      '하트비트 중단',
      (v) => `${v['node']}의 하트비트가 끊깁니다. API에는 마지막 보고인 Ready가 남아 있습니다.`,
    ),
    'not-ready': step(
      '노드가 NotReady로 전환',
      (v) => josa`장애 ${v['seconds']}초 뒤 노드 컨트롤러가 ${v['node']}를 NotReady로 바꿉니다.`,
    ),
    taint: step(
      '노드에 테인트 추가',
      (v) =>
        `${v['node']}에 NoExecute 테인트가 추가됩니다. ${v['pods'] === 0 ? '축출할 파드는 없습니다.' : '파드는 톨러레이션이 만료될 때까지 남습니다.'}`,
    ),
    evict: step(
      '파드 축출',
      (v) => josa`톨러레이션이 만료되어 ${v['name']}가 축출됩니다. 노드가 돌아올 때까지 Terminating으로 남습니다.`,
    ),
    stranded: step('대체 파드 없음', (v) =>
      v['ownerKind'] === ''
        ? `${v['name']} 파드는 소유한 컨트롤러가 없어 다시 생성되지 않습니다.`
        : `스테이트풀셋은 기존 ${v['name']} 파드의 종료가 확인되어야 대체 파드를 만듭니다.`,
    ),
    'node-restored': step(
      '노드 복구',
      (v) => `${v['node']}의 장애가 복구되어 kubelet이 다시 하트비트를 보낼 수 있습니다.`,
    ),
  },
  renamePart,
  without: {
    ...withoutParts,
    taints: {
      taint: (v) => josa`${v['node']}가 돌아올 수도 있으므로 클러스터는 그곳의 파드를 바로 포기하지 않고 기다립니다.`,
      evict: (v) => josa`기다리는 시간이 끝났습니다. 클러스터가 ${v['name']}를 포기하고 Terminating으로 표시합니다.`,
      unschedulable: () => '받아 줄 노드가 없어 파드가 Pending 상태에 머뭅니다.',
    },
    replicasets: {
      'roll-back': () => '디플로이먼트가 이전 버전으로 돌아갑니다.',
      shrink: (v) => `컨트롤러가 이를 감지하고 파드 ${v['to']}개를 요청합니다.`,
      'delete-pod': (v) => `컨트롤러가 ${pods(v)}를 삭제합니다.`,
      collect: (v) => `소유자가 삭제되어 ${v['kind'] === 'Pod' ? `${v['name']} 파드` : '딸린 오브젝트'}도 삭제됩니다.`,
      release: (v) => `${v['name']}의 레이블이 달라져 컨트롤러가 소유권을 내려놓습니다.`,
      adopt: (v) => `${v['name']}의 레이블이 일치해 컨트롤러가 소유자가 됩니다.`,
      'create-replica-set': (v) => `컨트롤러가 이를 감지하고 파드 ${v['to']}개를 요청합니다.`,
      'create-pod': (v) => `파드가 부족하므로 컨트롤러가 ${v['name']} 파드를 만듭니다.`,
      replace: (v) => `파드가 하나 없어져 컨트롤러가 ${v['name']} 파드를 새로 만듭니다.`,
      'new-replica-set': () => '디플로이먼트가 바뀌어 파드 교체를 시작합니다.',
      'scale-up': (v) => `디플로이먼트가 최신 파드를 ${v['from']}개에서 ${v['to']}개로 늘립니다.`,
      'scale-down': (v) => `디플로이먼트가 이전 파드를 ${v['from']}개에서 ${v['to']}개로 줄입니다.`,
    },
  },
  kinds: {
    pod: '파드 하나 따라가기',
    rollout: '롤링 업데이트',
    deletion: '파드 삭제',
    request: '서비스 요청',
    'pod-request': '파드 요청',
    lookup: '이름 조회',
    'node-failure': '노드 장애',
    change: '내 작업',
    event: '클러스터에서 일어난 일',
  },
  caption: '자막',
  next: '다음',
  back: '이전',
  resume: '계속 실행',
  skip: '건너뛰기',
  skipHint: '단계를 건너뛰고 클러스터의 현재 상태를 봅니다',
  behind: '다시 보기',
  behindHint: '그림이 클러스터보다 늦습니다. 다음 명령은 현재 상태에 적용됩니다.',
  hold: '멈춤',
  holdHint: '이 단계에 머뭅니다',
  autoPlay: '자동 진행',
  autoPlayHint: '단계를 자동으로 넘깁니다',
  showAll: (position) => `${position}단계: 모든 단계 보기`,
  earlier: '최근 단계 목록',
  waiting: '다음 단계가 진행되면 여기에 표시됩니다.',
  stalled: '시간이 지나도 다음 단계가 진행되지 않았습니다. 경고나 중지된 컴포넌트가 있는지 확인하세요.',
  expired: '보관된 기록보다 오래된 단계여서 다이어그램에 표시할 수 없습니다.',
  starting: '클러스터가 일시 정지되어 있습니다. 다음을 눌러 요청을 한 단계씩 따라가세요.',
  why: '왜?',
  glossary: '용어집 열기',
  empty: '매니페스트를 적용하거나 아래에서 주제를 고르세요. 클러스터가 거치는 단계가 여기에 차례로 표시됩니다.',
  failed: '명령이 실패했습니다.',
  powerOn: (node) => `${node} 전원 켜기`,
  retry: '터미널에서 실행해 원인 보기',
  tryHeading: '단계별로 살펴보기',
  needsDeployment: '다른 주제에는 실행 중인 디플로이먼트가 필요합니다. “파드 하나 따라가기”부터 시작하세요.',
  outage: {
    machine: '실제 상태',
    api: 'API상의 상태',
    actual: { off: '전원 꺼짐', partitioned: '실행 중, 연결 끊김', 'kubelet-down': '실행 중, kubelet 중지됨' },
    actualPods: (n) => `실행 중인 파드 ${n}개`,
    reportedPods: (n) => `Running 파드 ${n}개`,
    'not-ready': (time) => `${time} 안에 NotReady`,
    eviction: (time) => `${time} 뒤 축출`,
    skip: '대기 건너뛰기',
    summary: (node, actual, reported) => `${node}: ${actual}. API상으로는 ${reported}입니다.`,
  },
}
