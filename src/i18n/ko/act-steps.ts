import type { ActKey } from '#workers/contract/walkthrough.ts'
import { pick, type Step, step, type Values } from '../step.ts'
import { josa } from './josa.ts'
import { kindName } from './kind-name.ts'
import { actor, object, pods } from './step-phrases.ts'

const listChange =
  (noun: string) =>
  (v: Values): string => {
    if (!v['removed']) return josa`${actor(v)}가 ${object(v)}에 ${v['added']} ${noun}를 추가합니다.`
    if (!v['added']) return josa`${actor(v)}가 ${object(v)}에서 ${v['removed']} ${noun}를 제거합니다.`
    return josa`${actor(v)}가 ${object(v)}의 ${v['removed']} ${noun}를 ${v['added']}로 바꿉니다.`
  }

const withoutComponent = {
  'kube-scheduler': ' 그동안 새 파드는 Pending 상태에 머뭅니다.',
  'kube-controller-manager': ' 그동안 파드가 교체되거나 스케일링되지 않습니다.',
  'kube-apiserver': ' 컨테이너는 계속 실행되지만 오브젝트를 읽거나 바꿀 수 없습니다.',
  etcd: ' 그동안 API 서버는 아무것도 저장할 수 없습니다.',
}
const withoutAgent = {
  containerd: ' 그동안 이 노드의 kubelet은 컨테이너를 시작하거나 중지할 수 없습니다.',
  'kube-proxy': ' 규칙은 커널에 남지만 갱신되지 않습니다.',
}

export const actSteps: Readonly<Record<ActKey, Step>> = {
  create: step(
    '오브젝트 생성',
    (v) =>
      josa`${v['isAttached'] ? '컨테이너에 터미널을 연결하려고 ' : ''}${actor(v)}가 API 서버를 통해 ${object(v)}를 만듭니다.`,
  ),
  update: step(
    '오브젝트 변경',
    (v) =>
      josa`${actor(v)}가 ${object(v)}의 ${v['fields'] || 'metadata'} 값을 ${v['value'] === '' ? '' : josa`${v['value']}로 `}바꿉니다.`,
  ),
  label: step('레이블 변경', listChange('레이블')),
  annotate: step(
    '어노테이션 변경',
    (v) => josa`${actor(v)}가 ${object(v)}의 ${v['annotation']} 어노테이션을 ${v['isSet'] ? '설정' : '제거'}합니다.`,
  ),
  'set-taint': step('테인트 변경', listChange('테인트')),
  delete: step('오브젝트 삭제', (v) => josa`${actor(v)}가 ${object(v)}를 삭제하고, API 서버가 etcd에서 제거합니다.`),
  deleting: step('삭제 예정으로 표시', (v) => {
    if (v['isCleanUp']) return josa`세션이 끝나 ${actor(v)}가 임시로 만든 ${object(v)}를 삭제합니다.`
    const until = pick(
      v['finalizers'],
      {
        '': v['kind'] === 'Namespace' ? '모두 비워질 때까지' : '아직은',
        foregroundDeletion: '종속 오브젝트가 사라질 때까지',
        orphan: '종속 오브젝트를 분리할 때까지',
      },
      `${v['finalizers']} 파이널라이저가 있어`,
    )
    return josa`${actor(v)}가 ${object(v)}를 삭제합니다. ${until} Terminating 상태입니다.`
  }),
  finalize: step(
    '마지막 파이널라이저 제거',
    (v) => josa`${actor(v)}가 ${object(v)}의 마지막 파이널라이저를 제거하자 API 서버가 삭제를 마칩니다.`,
  ),
  cordon: step(
    '노드 차단(cordon)',
    (v) =>
      josa`${actor(v)}가 ${v['name']} 노드를 스케줄 불가로 표시합니다. 스케줄러는 새 파드를 배치할 때 이 노드를 제외합니다.`,
  ),
  uncordon: step(
    '노드 차단 해제',
    (v) => josa`${actor(v)}가 ${v['name']} 노드의 차단을 풀어, 스케줄러가 다시 후보로 삼습니다.`,
  ),

  request: step(
    '요청 전송',
    (v) =>
      josa`${actor(v)}가 API 서버에 ${v['name'] ? `${object(v)}${v['subresource'] ? `의 ${v['subresource']}` : ''}` : v['resource']} ${v['verb']} 요청을 보냅니다.`,
  ),
  forbidden: step(
    '인가 거부',
    (v) =>
      `API 서버가 거부합니다. ${v['user']}에게 ${v['namespace'] ? `${v['namespace']}의 ` : ''}${v['resource']} ${v['verb']} 권한을 주는 RBAC 롤이 없습니다.`,
  ),
  unauthenticated: step('인증 실패', () => 'API 서버가 인증 정보를 받아들이지 않아 요청을 거부합니다.'),
  rejected: step('요청 거부', (v) => {
    const opening = pick(
      v['status'],
      { 403: 'API 서버의 어드미션이 거부합니다', 404: 'API 서버의 응답', 422: '유효하지 않아 API 서버가 거부합니다' },
      'API 서버가 요청을 거부합니다',
    )
    return `${opening}: ${v['message']}`
  }),
  'dry-run': step('저장하지 않음', () => 'API 서버가 요청을 받아들입니다. 드라이 런이므로 저장하지는 않습니다.'),
  'client-error': step('명령 실패', (v) => josa`${actor(v)}가 오류를 보고합니다: ${v['message']}`),
  webhook: step(
    '어드미션 웹훅의 응답',
    (v) =>
      josa`API 서버가 ${kindName(v['kind'])} 요청을 어드미션 웹훅에 보냅니다. ${actor(v)}가 요청을 ${pick(v['verdict'], { denied: '거부', patched: '패치와 함께 허용' }, '허용')}합니다.`,
  ),
  'direct-bind': step(
    '프로그램이 파드 바인딩',
    (v) => josa`${actor(v)}가 스케줄러 역할을 맡아 API 서버를 통해 ${v['name']} 파드를 ${v['node']}에 바인딩합니다.`,
  ),
  'apply-all': step(
    '여러 워크로드 적용',
    (v) => josa`${actor(v)}가 API 서버를 통해 여러 워크로드를 적용합니다. 각 컨트롤러는 서로 독립적으로 동작합니다.`,
  ),
  unreachable: step(
    'API 서버 연결 실패',
    (v) => josa`${actor(v)}가 API 서버에 연결하지 못합니다. ${v['address']}에서 연결을 거부합니다.`,
  ),
  'eviction-refused': step(
    '버짓이 축출 거부',
    (v) =>
      `API 서버가 ${v['name']} 축출을 거부합니다. ${v['budget']} 버짓은 정상 파드 ${v['needed']}개를 요구하는데 지금 ${v['healthy']}개입니다.`,
  ),

  shrink: step(
    '레플리카셋 축소',
    (v) => `디플로이먼트 컨트롤러가 ${v['name']} 레플리카셋을 ${v['from']}개에서 ${v['to']}개로 줄입니다.`,
  ),
  'roll-back': step(
    '이전 레플리카셋 재사용',
    (v) =>
      josa`템플릿이 리비전 ${v['revision']}과 같아 디플로이먼트 컨트롤러가 ${v['name']} 레플리카셋으로 롤백합니다.`,
  ),
  autoscale: step('오토스케일러의 결정', (v) => {
    const load = Number(v['to']) > Number(v['from']) ? '메트릭이 목표보다 높아' : '모든 메트릭이 목표보다 낮아'
    return josa`${v['isOutOfRange'] ? '레플리카 수가 범위를 벗어나' : load} 오토스케일러가 ${object(v)}를 ${v['from']}개에서 ${v['to']}개로 조정합니다.`
  }),
  collect: step(
    '가비지 수집기가 종속 오브젝트 삭제',
    (v) =>
      josa`소유자인 ${kindName(v['ownerKind'])}가 ${v['isOwnerGone'] ? '사라져' : '삭제 중이어서'} 가비지 수집기가 ${object(v)}를 삭제합니다.`,
  ),
  purge: step(
    '네임스페이스 비우기',
    (v) => `네임스페이스 컨트롤러가 ${object(v)} 등 ${v['namespace']}의 모든 오브젝트를 삭제합니다.`,
  ),
  adopt: step(
    '컨트롤러가 소유권 획득',
    (v) => josa`${object(v)}의 레이블이 셀렉터와 일치해 ${v['owner']} ${kindName(v['ownerKind'])}가 소유자가 됩니다.`,
  ),
  release: step(
    '컨트롤러가 소유권 해제',
    (v) => josa`${object(v)}의 레이블이 셀렉터와 달라져 ${kindName(v['ownerKind'])}가 소유권을 내려놓습니다.`,
  ),
  orphan: step(
    '종속 오브젝트 분리',
    (v) =>
      josa`가비지 수집기가 ${object(v)}의 소유자 참조를 지웁니다. ${kindName(v['ownerKind'])}가 삭제되어도 남습니다.`,
  ),
  'mirror-pod': step(
    '스태틱 파드의 미러 파드 생성',
    (v) => `${v['node']}의 kubelet이 파일에 정의된 스태틱 파드를 API에 ${v['name']} 파드로 표시합니다.`,
  ),
  'retry-pod': step('잡 재시도', (v) => `파드가 실패해 잡 컨트롤러가 ${v['name']} 파드를 새로 만들어 다시 시도합니다.`),
  'delete-pod': step('컨트롤러가 파드 삭제', (v) => {
    const why = pick(v['why'], {
      surplus: `필요한 파드가 ${v['wanted']}개이므로 `,
      ineligible: '노드가 노드 셀렉터와 맞지 않아 ',
      outdated: '파드 템플릿이 바뀌어 ',
      'job-stopped': '잡을 멈춰야 하므로 ',
    })
    return `${why}${kindName(v['ownerKind'])} 컨트롤러가 ${pods(v)}를 삭제합니다.`
  }),
  evicted: step(
    '파드 축출',
    (v) => josa`${actor(v)}가 ${v['node']}에서 ${v['name']} 파드를 축출합니다. 막는 버짓이 없어 API 서버가 삭제합니다.`,
  ),
  'taint-evict': step(
    '테인트가 파드 축출',
    (v) =>
      `${v['node']}의 NoExecute 테인트를 더 견딜 톨러레이션이 없어 테인트 축출 컨트롤러가 ${v['name']} 파드를 삭제합니다.`,
  ),
  preempt: step(
    '스케줄러가 파드 선점',
    (v) => `우선순위가 더 높은 파드의 자리를 만들려고 스케줄러가 ${v['node']}의 ${v['name']} 파드를 내보냅니다.`,
  ),
  'collect-pod': step(
    '노드 없는 파드 삭제',
    (v) => `노드가 없거나 서비스 불가 상태여서 파드 가비지 수집기가 ${v['name']} 파드를 삭제합니다.`,
  ),
  'kubelet-evict': step(
    'kubelet이 파드 축출',
    (v) => `${v['node']}의 kubelet이 ${v['name']} 파드를 축출합니다. ${v['message']}`,
  ),

  'init-done': step(
    '초기화 완료',
    (v) =>
      `${v['count'] === 1 ? '' : `${v['count']}개 중 마지막인 `}${v['container']} 초기화 컨테이너가 종료 코드 0으로 끝나 kubelet이 ${v['name']}의 주 컨테이너를 시작할 수 있습니다.`,
  ),
  'pre-stop': step(
    'preStop 훅 실행',
    (v) => `${v['node']}의 kubelet이 ${v['container']} 컨테이너에 종료 신호를 보내기 전에 preStop 훅을 실행합니다.`,
  ),
  killed: step(
    '컨테이너 강제 종료',
    (v) => `${v['container']} 컨테이너가 유예 기간 안에 끝나지 않아 containerd가 SIGKILL로 강제 종료합니다.`,
  ),
  exited: step(
    '컨테이너 종료',
    (v) =>
      josa`${v['name']}의 ${v['container']} 컨테이너가 종료 코드 ${v['exitCode']}로 ${v['exitCode'] === 0 ? '끝납니다' : '실패합니다'}.`,
  ),
  'oom-killed': step(
    '컨테이너 메모리 부족',
    (v) =>
      `메모리가 부족해${v['limit'] ? `(제한 ${v['limit']})` : ''} 커널이 ${v['name']}의 ${v['container']} 컨테이너를 강제 종료합니다.`,
  ),
  restart: step(
    '컨테이너 재시작',
    (v) =>
      `${v['policy'] ? `restartPolicy가 ${v['policy']}이므로 ` : ''}${v['node']}의 kubelet이 같은 파드에서 ${v['container']} 컨테이너를 다시 시작합니다.`,
  ),
  redefined: step(
    'kubelet이 컨테이너 교체',
    (v) => `이미지가 바뀌어 ${v['node']}의 kubelet이 ${v['container']} 컨테이너를 중지합니다.`,
  ),
  'back-off': step(
    '재시작 대기',
    (v) =>
      `${v['name']}의 ${v['container']} 컨테이너가 또 멈춰 kubelet이 ${v['seconds']}초 기다린 뒤 재시작합니다(CrashLoopBackOff).`,
  ),
  'probe-failed': step(
    '프로브 실패',
    (v) =>
      `${v['name']}의 ${pick(v['probe'], { readiness: '준비성', liveness: '활성' }, '스타트업')} 프로브가 ${v['count'] === 1 ? '' : `${v['count']}번 연속 `}실패해 kubelet이 ${v['probe'] === 'readiness' ? '재시작 없이 준비 안 됨으로 표시합니다' : '컨테이너를 중지합니다'}.`,
  ),
  'find-config': step(
    'kubelet이 필요한 설정 확인',
    (v) =>
      josa`${v['node']}의 kubelet이 이제 ${v['pod']} 파드에 필요한 ${object(v)}를 읽을 수 있어 컨테이너를 준비합니다.`,
  ),
  'refresh-volume': step(
    'kubelet이 파일 갱신',
    (v) => `${v['node']}의 kubelet이 동기화하면서 ${v['name']}에 마운트된 파일을 재시작 없이 갱신합니다.`,
  ),

  'find-endpoints': step('컨트롤러가 엔드포인트 탐색', (v) =>
    v['count'] === 0
      ? `엔드포인트슬라이스 컨트롤러가 ${v['selector']} 셀렉터에 맞는 준비된 엔드포인트를 찾지 못합니다.`
      : `엔드포인트슬라이스 컨트롤러가 ${v['selector']} 파드 ${v['count']}개를 ${v['service']} 서비스의 준비된 엔드포인트로 등록합니다.`,
  ),
  'endpoint-added': step(
    '서비스에 파드 추가',
    (v) =>
      `엔드포인트슬라이스 컨트롤러가 셀렉터에 맞는 ${v['name']} 파드를 ${v['service']} 서비스의 엔드포인트에 추가합니다.`,
  ),
  'proxy-rules': step(
    'kube-proxy가 규칙 갱신',
    (v) =>
      `${v['node']}의 kube-proxy가 ${v['service']} 서비스의 규칙을 ${v['isGone'] ? '지웁니다' : '갱신합니다'}.${v['others'] === 0 ? '' : ` 다른 노드 ${v['others']}개에도 같은 변경이 전달됩니다.`}`,
  ),
  'load-balancer': step(
    '외부 주소 할당',
    (v) => josa`로드 밸런서의 컨트롤러가 ${v['service']} 서비스에 외부 주소 ${v['address']}를 할당합니다.`,
  ),

  'create-claim': step(
    '컨트롤러가 클레임 생성',
    (v) =>
      `파드가 전용 스토리지를 쓰도록 ${v['isEphemeral'] ? '임시 볼륨' : '스테이트풀셋'} 컨트롤러가 템플릿으로 ${v['claim']} 클레임을 만듭니다.`,
  ),
  'default-class': step(
    '기본 클래스 지정',
    (v) =>
      `${v['claim']} 클레임이 스토리지클래스를 지정하지 않아 어드미션이 기본값인 ${v['className']} 클래스를 지정했습니다.`,
  ),
  provision: step(
    '볼륨 프로비저닝',
    (v) => josa`${actor(v)}가 ${v['claim']} 클레임에 쓸 ${v['size']} 볼륨을 만듭니다.`,
  ),
  'bind-claim': step(
    '클레임 바인딩',
    (v) => `볼륨 컨트롤러가 ${v['claim']} 클레임을 ${v['volume']} 볼륨에 바인딩합니다.`,
  ),
  'release-volume': step(
    '볼륨 해제',
    (v) =>
      `${v['claim']} 클레임이 사라져 볼륨 컨트롤러가 볼륨을 Released로 표시합니다.${v['policy'] === 'Retain' ? ' Retain 정책이므로 데이터는 남습니다.' : ''}`,
  ),
  reclaim: step('볼륨 삭제', (v) => josa`반환 정책이 Delete이므로 ${actor(v)}가 볼륨을 삭제합니다.`),

  machine: step('머신 상태 변경', (v) =>
    pick(
      v['actual'],
      {
        off: `${v['node']}의 전원이 ${v['isFailed'] ? '꺼집니다' : '켜집니다'}.`,
        partitioned: `${v['node']}의 네트워크가 ${v['isFailed'] ? '끊깁니다' : '복구됩니다'}.`,
      },
      `${v['node']}의 kubelet이 시작됩니다.`,
    ),
  ),
  'slow-link': step('링크 상태 변경', (v) =>
    v['extraMs'] || v['loss']
      ? `${v['node']}의 링크에 ${v['extraMs']}ms 지연과 ${v['loss']}% 패킷 손실이 생깁니다.`
      : `${v['node']}의 링크가 정상으로 돌아옵니다.`,
  ),
  'component-stopped': step(
    '컴포넌트 중지',
    (v) =>
      josa`${v['node']}의 ${v['program']}가 멈춥니다.${pick(v['program'], withoutAgent, v['instances'] === 0 ? pick(v['program'], withoutComponent) : '')}`,
  ),
  'component-started': step('컴포넌트 시작', (v) => josa`${v['node']}에서 ${v['program']}가 시작됩니다.`),
  register: step('노드 등록', (v) => `${v['node']}의 kubelet이 API 서버에 노드를 등록합니다.`),
  'node-ready': step('노드 준비 완료', (v) => `${v['node']}의 kubelet이 노드를 Ready로 보고합니다.`),
}
