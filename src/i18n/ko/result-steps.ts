import type { Obstacle, ResultKey } from '#workers/contract/walkthrough.ts'
import { pick, type Step, step, type Values } from '../step.ts'
import { josa } from './josa.ts'
import { kindName } from './kind-name.ts'
import { actor, object } from './step-phrases.ts'

function obstacle({ pod, detail, why }: Values): string {
  const sentences: Record<Obstacle, string> = {
    gated: `${pod} 파드는 스케줄링 게이트가 제거되기를 기다립니다.`,
    unscheduled: josa`담당 스케줄러인 ${detail}가 처리하지 않아 ${pod} 파드가 Pending 상태입니다.`,
    unschedulable: `${pod} 파드는 알맞은 노드가 생길 때까지 Pending 상태입니다.`,
    'node-down': `${pod} 파드가 있는 ${detail}의 kubelet이 보고하지 않습니다.`,
    image: `${pod} 파드는 ${detail} 이미지가 없어 시작하지 못합니다.`,
    config: `${pod} 파드가 시작하지 못합니다: ${detail}`,
    crashing: `${pod}의 컨테이너가 계속 멈춰 재시작을 기다립니다.`,
    'out-of-memory': `${pod} 파드는 메모리가 부족해 재시작을 기다립니다.`,
    exited: `${pod}의 ${detail} 컨테이너가 종료되었습니다.`,
    init: `${pod} 파드는 ${detail} 초기화 컨테이너를 기다립니다.`,
    probe: `${pod} 파드는 실행 중이지만 프로브를 통과해야 Ready가 됩니다.`,
    starting: `${pod} 파드는 아직 Ready가 아닙니다.`,
    refused: '나머지는 API 서버가 거부해 컨트롤러가 계속 재시도합니다.',
    claim: `${pod} 파드는 ${detail} 클레임이 볼륨에 바인딩될 때까지 Pending 상태입니다.`,
    'storage-class': `클레임에 볼륨이 없고 ${detail} 스토리지클래스도 없어 ${pod} 파드가 Pending 상태입니다.`,
    predecessor: `컨트롤러는 ${pod} 파드가 사라지기를 기다립니다.`,
    missing: '나머지는 컨트롤러가 아직 만들지 않았습니다.',
    'no-controller': '실행 중인 컨트롤러 매니저가 없어 변경이 처리되지 않습니다.',
  }
  return pick(why, sentences)
}

const readyPods = (v: Values): string => `${object(v)}의 파드 ${v['desired']}개 중 ${v['ready']}개가 Ready입니다.`

const purposes = {
  ServiceAccount: '파드가 쓰는 계정이며, 권한은 롤 바인딩으로 받습니다.',
  LimitRange: '어드미션이 이 네임스페이스의 새 파드와 클레임에만 적용합니다.',
  PriorityClass: '새 파드의 우선순위는 어드미션이 클래스에서 가져오며, 기존 파드는 그대로입니다.',
  CustomResourceDefinition: 'API 서버가 저장할 새 종류를 정의하며, 동작하려면 컨트롤러가 필요합니다.',
  ValidatingAdmissionPolicy: '바인딩이 참조하면 이후 요청에 적용됩니다.',
  ValidatingAdmissionPolicyBinding: '이후 요청에 정책을 적용하며, 기존 오브젝트는 그대로입니다.',
}

const afterRemoval = {
  Pod: '',
  Node: '',
  Service: ' 서비스는 파드를 소유하지 않으므로 파드는 그대로입니다.',
  Ingress: ' 그 경로는 더 이상 적용되지 않으며 백엔드 서비스에는 영향이 없습니다.',
  NetworkPolicy: ' 선택하던 파드가 없어 연결에는 영향이 없습니다.',
  HorizontalPodAutoscaler: ' 대상의 레플리카 수는 그대로입니다.',
  RoleBinding: ' 더 이상 권한을 주지 않습니다.',
  ClusterRoleBinding: ' 더 이상 권한을 주지 않습니다.',
  Role: ' 이를 참조하는 바인딩은 이제 아무 권한도 주지 않습니다.',
  ClusterRole: ' 이를 참조하는 바인딩은 이제 아무 권한도 주지 않습니다.',
  ServiceAccount: ' 그 토큰은 더 이상 유효하지 않으며 이 계정을 쓰는 새 파드는 어드미션이 거부합니다.',
  PodDisruptionBudget: ' 더 이상 축출을 제한하지 않습니다.',
  ResourceQuota: ' 어드미션이 더 이상 그 한도를 적용하지 않습니다.',
  LimitRange: ' 새 파드에는 그 기본값과 제한이 적용되지 않으며 기존 파드는 그대로입니다.',
  PriorityClass: ' 이 클래스를 쓰는 새 파드는 어드미션이 거부하며 기존 파드의 우선순위는 그대로입니다.',
  StorageClass: ' 이 클래스의 새 볼륨은 프로비저닝되지 않으며 기존 볼륨은 남습니다.',
  CronJob: ' 더 이상 일정에 따라 잡을 만들지 않습니다.',
  CustomResourceDefinition: ' API 서버가 그 종류의 오브젝트를 모두 삭제했으며 더 이상 제공하지 않습니다.',
  ValidatingAdmissionPolicy: ' 어드미션이 더 이상 이것으로 요청을 검사하지 않습니다.',
  ValidatingAdmissionPolicyBinding: ' 어드미션이 더 이상 이것으로 요청을 검사하지 않습니다.',
  ValidatingWebhookConfiguration: ' API 서버가 더 이상 그 웹훅을 호출하지 않습니다.',
  MutatingWebhookConfiguration: ' API 서버가 더 이상 그 웹훅을 호출하지 않습니다.',
}

export const resultSteps: Readonly<Record<ResultKey, Step>> = {
  'pod-running': step('파드 실행 중', (v) =>
    v['isReleased']
      ? `${v['name']} 파드는 ${v['node']}에서 계속 실행되지만 이제 소유한 컨트롤러가 없습니다.`
      : `${v['name']} 파드가 ${v['node']}에서 Ready로 실행 중입니다.${v['restarts'] || v['isChanged'] ? ` 재시작 횟수는 ${v['restarts']}번입니다.` : ''}`,
  ),
  'pod-unaffected': step(
    '다른 변화 없음',
    (v) =>
      `메타데이터만 바뀌어 ${v['name']} 파드는 계속 실행됩니다. 이 파드를 선택하는 서비스와 컨트롤러도 그대로입니다.`,
  ),
  'pod-waiting': step('파드 준비 안 됨', obstacle),
  'workload-ready': step('의도한 상태 도달', (v) =>
    v['desired'] === 0
      ? josa`${object(v)}는 ${v['kind'] === 'DaemonSet' ? '대상 노드가 없어' : '레플리카가 0개이므로'} 파드를 유지하지 않습니다.`
      : readyPods(v),
  ),
  'workload-waiting': step('워크로드 대기', (v) => `${readyPods(v)} ${obstacle(v)}`),
  'rollout-waiting': step(
    '롤아웃 대기',
    (v) => `파드 ${v['ready']}개가 Ready인 채로 롤아웃이 기다립니다. ${obstacle(v)}`,
  ),
  'partly-updated': step(
    '업데이트 미완료',
    (v) =>
      `${object(v)}의 파드 ${v['total']}개 중 ${v['updated']}개가 최신입니다. ${pick(v['limit'], { OnDelete: 'OnDelete에서는 파드를 직접 삭제해야 업데이트됩니다.', partition: '파티션보다 번호가 낮은 파드는 그대로입니다.' }, '롤아웃이 아직 끝나지 않았습니다.')}`,
  ),
  paused: step(
    '롤아웃 일시 중지',
    (v) => josa`${object(v)}가 일시 중지되어, 재개할 때까지 컨트롤러가 템플릿 변경을 롤아웃하지 않습니다.`,
  ),
  'pods-unchanged': step('파드 교체 없음', (v) =>
    v['isEdited']
      ? josa`파드는 교체되지 않습니다. ${kindName(v['kind'])}는 새로 만드는 파드에만 템플릿을 적용합니다.`
      : v['hasCause']
        ? `파드는 교체되지 않습니다. 이 어노테이션은 ${v['name']}의 롤아웃 기록에서 현재 리비전의 CHANGE-CAUSE가 됩니다.`
        : `${object(v)}의 파드 템플릿이 그대로여서 파드는 교체되지 않습니다.`,
  ),
  'job-running': step(
    '잡 실행 중',
    (v) => `${v['name']} 잡은 아직 끝나지 않았으며 파드 ${v['active']}개가 실행 중입니다.`,
  ),
  'job-retrying': step(
    '잡 재시도 중',
    (v) => `${v['name']} 잡이 아직 성공하지 못했습니다. 컨트롤러가 간격을 늘려 가며 백오프 한도까지 재시도합니다.`,
  ),
  'job-complete': step(
    '잡 완료',
    (v) => `파드 ${v['succeeded']}개가 성공해 잡 컨트롤러가 ${v['name']} 잡을 Complete로 표시했습니다.`,
  ),
  'job-failed': step(
    '잡 실패',
    (v) =>
      `${pick(v['reason'], { BackoffLimitExceeded: `backoffLimit ${v['limit']}에 도달해`, DeadlineExceeded: '기한이 지나' }, `${v['reason']} 때문에`)} 잡 컨트롤러가 ${v['name']} 잡을 Failed로 표시했습니다. 파드를 더 만들지 않습니다.`,
  ),
  suspended: step(
    '일시 중단',
    (v) => josa`${object(v)}가 일시 중단되어 컨트롤러가 새 ${v['kind'] === 'Job' ? '파드' : '잡'}를 만들지 않습니다.`,
  ),
  'cron-waiting': step(
    '크론잡 대기',
    (v) => `${v['name']} 크론잡의 컨트롤러가 “${v['schedule']}” 일정을 기다렸다가 잡을 만듭니다.`,
  ),

  cordoned: step(
    '파드 이동 없음',
    (v) => `차단만으로는 아무것도 축출되지 않습니다. ${v['node']}에서 실행 중인 파드는 그대로 남습니다.`,
  ),
  drained: step(
    '노드 차단 유지',
    (v) =>
      `파드 ${v['evicted']}개를 축출했고 ${v['node']} 노드는 차단된 상태입니다. 데몬셋과 스태틱 파드를 빼면 ${v['pods']}개가 남았습니다.`,
  ),
  'drain-blocked': step(
    '드레인 막힘',
    (v) =>
      `드레인이 끝나지 않았습니다. ${v['budget']} 버짓이 축출을 거부해 ${v['name']} 파드가 ${v['node']}에 남아 있습니다.`,
  ),
  tainted: step('테인트 유지', (v) =>
    v['effect'] === 'NoExecute'
      ? `톨러레이션이 없는 파드는 ${v['node']}에 있을 수 없습니다. 데몬셋과 스태틱 파드를 빼면 ${v['pods']}개가 남았습니다.`
      : `실행 중인 파드는 그대로입니다. 스케줄러는 톨러레이션이 없는 새 파드를 ${v['effect'] === 'NoSchedule' ? '' : '되도록 '}${v['node']}에 배치하지 않습니다.`,
  ),
  'no-pod-moves': step('파드 이동 없음', (v) =>
    v['taint']
      ? `실행 중인 파드는 그대로입니다. 레이블과 상관없이 ${v['node']} 노드는 ${v['taint']} 테인트를 허용하는 새 파드만 받습니다.`
      : `${v['node']} 노드로 오거나 떠나는 파드는 없습니다. 스케줄러는 파드를 한 번만 배치합니다.${v['isLabeled'] ? ' 노드 레이블은 이후 파드의 셀렉터와 어피니티에 쓰입니다.' : ''}`,
  ),
  'node-in-service': step(
    '노드 정상',
    (v) => `${v['node']} 노드가 Ready입니다. 다른 노드에서 실행 중인 파드가 옮겨 오지는 않습니다.`,
  ),
  'node-unready': step('노드 준비 안 됨', (v) => `${v['node']}의 kubelet은 실행 중이지만 노드가 Ready가 아닙니다.`),
  'node-down': step(
    '노드 장애 지속',
    (v) => `${v['node']} 노드가 보고하지 않습니다. 데몬셋과 스태틱 파드를 빼면 API상 활성 파드는 ${v['pods']}개입니다.`,
  ),
  'no-control-plane': step(
    '컨트롤 플레인 중단',
    () => '연결할 API 서버가 없습니다. 다른 노드의 컨테이너는 계속 실행되지만 파드가 배치되거나 교체되지 않습니다.',
  ),

  'service-ready': step('서비스의 엔드포인트', (v) => {
    if (!v['address'])
      return `${v['service']} 서비스는 헤드리스여서 주소가 없고, DNS 이름이 준비된 엔드포인트 ${v['count']}개를 가리킵니다.`
    const entry = `${v['address']}${v['nodePort'] ? `, 노드 포트 ${v['nodePort']}` : ''}`
    return josa`${v['service']} 서비스가 ${entry}를 준비된 엔드포인트 ${v['count']}개${String(v['address']).endsWith(`:${v['targetPort']}`) || !v['targetPort'] ? '' : `의 대상 포트 ${v['targetPort']}`}에 연결합니다.${v['isPending'] ? ' 로드 밸런서 주소는 아직 없습니다.' : ''}`
  }),
  'service-empty': step('엔드포인트 없음', (v) => {
    const empty = `${v['service']} 서비스에 준비된 엔드포인트가 없습니다.`
    if (!v['selector']) return `${empty} 셀렉터가 없으면 컨트롤러가 파드를 등록하지 않습니다.`
    if (v['matching'] === 0) return `${empty} 같은 네임스페이스에 ${v['selector']} 파드가 없습니다.`
    return `${empty} 셀렉터에 맞는 파드 ${v['matching']}개 중 ${v['ready']}개가 Ready입니다.`
  }),
  'service-alias': step(
    '별칭 서비스',
    (v) => `${v['service']} 서비스는 ${v['target']}의 DNS 별칭일 뿐이어서 엔드포인트와 규칙이 없습니다.`,
  ),
  ingress: step('인그레스 저장', (v) => {
    const routes = v['missing']
      ? `${v['name']} 인그레스의 백엔드(${v['missing']})를 제공하는 서비스가 같은 네임스페이스에 없습니다.`
      : `${v['name']} 인그레스는 ${v['backends'] ? `${v['backends']} 서비스로 가는 ` : ''}라우팅 규칙입니다.`
    if (v['address']) return `${routes} 인그레스 컨트롤러가 ${v['address']}에 공개했습니다.`
    return `${routes} ${v['classes'] === 0 ? '클러스터에 IngressClass가 없고, ' : ''}아직 인그레스 컨트롤러에게서 주소를 받지 못했습니다.`
  }),
  'network-policy': step('정책이 파드 선택', (v) => {
    if (v['count'] === 0) return `${v['name']} 네트워크 정책은 지금 선택하는 파드가 없어 아무것도 제한하지 않습니다.`
    if ('peers' in v)
      return `${v['name']} 정책이 파드 ${v['count']}개를 선택합니다. 허용하는 ${v['direction'] === 'Ingress' ? '출발지' : '목적지'}: ${v['peers'] || '모두'}${v['ports'] ? `, 포트: ${v['ports']}` : ''}`
    const traffic = pick(v['direction'], { Ingress: '수신', Egress: '송신' }, '송수신')
    return `${v['name']} 정책이 파드 ${v['count']}개를 선택합니다. 정책을 지원하는 네트워크 플러그인은 ${v['rules'] === 0 ? '다른 정책이' : '규칙이'} 허용하지 않는 ${traffic} 연결을 막습니다.`
  }),

  'config-used': step('파드 변화 없음', (v) => {
    if (v['isFrozen']) return josa`${object(v)}는 불변이므로 API 서버가 이후의 데이터 변경을 거부합니다.`
    if (v['count'] !== 0)
      return josa`파드 ${v['count']}개가 ${object(v)}를 씁니다. 이 때문에 재시작되는 컨테이너는 없습니다.`
    if (v['type'] === 'kubernetes.io/dockerconfigjson')
      return josa`${object(v)}는 레지스트리 인증 정보입니다. 파드가 imagePullSecrets에 지정하면 kubelet이 사용합니다.`
    return josa`${object(v)}를 볼륨이나 환경 변수로 쓰는 파드가 없어 컨테이너는 그대로입니다.`
  }),
  'config-changed': step('파드 재시작 없음', (v) =>
    v['copied'] === 0
      ? josa`파드 ${v['mounted']}개가 ${object(v)}를 파일로 씁니다. 프로그램이 파일을 다시 읽어야 변경이 반영됩니다.`
      : josa`파드 ${v['copied']}개가 ${object(v)}를 환경 변수나 subPath로 씁니다. 그 값은 컨테이너를 재시작할 때까지 그대로입니다.`,
  ),
  'claim-bound': step('클레임 바인딩 완료', (v) => `${v['claim']} 클레임은 Bound 상태이며 용량은 ${v['size']}입니다.`),
  'claim-pending': step(
    '클레임 대기',
    (v) =>
      `${v['claim']} 클레임은 ${v['phase']} 상태입니다. ${pick(v['why'], { 'no-pod': `${v['className']} 클래스는 클레임을 쓰는 첫 파드를 기다립니다`, 'no-class': `맞는 볼륨도, ${v['className']} 스토리지클래스도 없습니다` }, v['provisioner'] ? `${v['provisioner']} 프로비저너가 아직 볼륨을 만들지 않았습니다` : '맞는 볼륨을 찾거나 프로비저닝하지 못했습니다')}.`,
  ),
  volume: step(
    '볼륨 상태',
    (v) =>
      `${v['name']} 볼륨은 ${v['phase']} 상태이며 반환 정책은 ${v['policy']}입니다.${v['phase'] === 'Available' ? ' 알맞은 클레임을 기다립니다.' : ''}`,
  ),

  role: step('롤은 권한 목록', (v) =>
    v['count'] === 0
      ? josa`${object(v)}는 권한 목록${v['resources'] ? `(${v['resources']}: ${v['verbs']})` : ''}일 뿐입니다. 이를 부여하는 바인딩이 아직 없습니다.`
      : josa`API 서버가 바인딩 ${v['count']}개를 통해 이후 요청에 ${object(v)}를 적용합니다.`,
  ),
  binding: step('바인딩이 롤 부여', (v) => {
    if (!v['exists']) return josa`${v['role']}가 없어 이 바인딩은 아직 아무 권한도 주지 않습니다.`
    if (!v['who']) return '대상이 없어 이 바인딩은 아무에게도 권한을 주지 않습니다.'
    return `이제 API 서버가 ${v['namespace'] ? `${v['namespace']} 네임스페이스` : '클러스터 전체'}에서 ${v['who']}에게 ${v['role']}의 권한을 줍니다.`
  }),
  budget: step(
    '버짓 계산',
    (v) =>
      `중단 컨트롤러가 센 정상 파드는 ${v['healthy']}개이고 ${v['name']} 버짓은 ${v['needed']}개를 요구합니다. 축출은 ${v['allowed']}개까지 허용됩니다.`,
  ),
  quota: step(
    '쿼터 적용',
    (v) =>
      `${v['name']} 쿼터를 넘는 이후 요청은 어드미션이 거부합니다. 삭제되는 것은 없습니다.${v['usage'] ? ` 사용량: ${v['usage']}` : ''}`,
  ),
  autoscaler: step(
    '오토스케일러 동작',
    (v) => `오토스케일러가 ${object(v)}의 메트릭을 읽어 레플리카를 ${v['min']}~${v['max']}개로 유지합니다.`,
  ),
  'autoscaler-waiting': step(
    '오토스케일러 대기',
    (v) =>
      `오토스케일러가 아직 ${object(v)}의 부하를 알 수 없습니다. ${v['hasNoMetrics'] ? '클러스터에 metrics-server가 없습니다' : v['message'] || '읽은 메트릭이 없습니다'}.`,
  ),
  signing: step('서명 요청 상태', (v) =>
    pick(
      v['state'],
      {
        '': `${v['name']} 서명 요청이 승인을 기다립니다.`,
        Issued: `${v['name']} 요청이 승인되어 서명자가 인증서를 발급했습니다.`,
      },
      `${v['name']} 서명 요청은 ${v['state']} 상태이며 인증서가 없습니다.`,
    ),
  ),
  'storage-class': step('클레임에 클래스 적용', (v) => {
    if (v['isDefault'])
      return v['defaults'] === 1
        ? `${v['name']} 클래스가 기본값입니다. 클래스를 지정하지 않은 새 클레임에 어드미션이 지정합니다.`
        : `${v['name']} 클래스는 기본 클래스 ${v['defaults']}개 중 하나입니다. 클래스가 없는 클레임에는 어드미션이 가장 최근 것을 지정합니다.`
    if (v['wasDefault'])
      return `${v['name']} 클래스는 이제 기본값이 아닙니다.${v['defaults'] === 0 ? ' 클래스를 지정하지 않은 새 클레임은 클래스를 받지 못합니다.' : ''}`
    return v['provisioner'] === 'kubernetes.io/no-provisioner'
      ? `${v['name']} 클래스는 프로비저닝하지 않습니다. 클레임은 직접 만든 볼륨에 바인딩됩니다.`
      : `${v['name']} 클래스의 클레임에 새 볼륨이 필요하면 ${v['provisioner']} 프로비저너에 요청합니다.`
  }),
  'webhook-configuration': step(
    '웹훅 등록',
    (v) =>
      `이제 API 서버가 조건에 맞는 요청을 받아들이기 전에 ${v['webhooks']} 웹훅을 호출합니다.${v['failsClosed'] ? ' 호출이 실패하면 요청을 거부합니다.' : ''}`,
  ),
  'workloads-ready': step(
    '의도한 상태 도달',
    (v) => `워크로드 ${v['count']}개(${v['names']})의 파드 ${v['ready']}개가 모두 Ready입니다.`,
  ),
  stored: step('저장 완료', (v) => {
    if (v['level'] && v['mode'] !== 'enforce')
      return `${v['name']}의 새 파드가 ${v['level']} 파드 시큐리티 수준을 어기면 어드미션이 ${v['mode'] === 'warn' ? '경고합니다' : '감사 기록을 남깁니다'}. 이 레이블로 거부하지는 않습니다.`
    if (v['kind'] === 'ServiceAccount' && v['pullSecrets'])
      return `${object(v)}의 새 파드에 이미지 풀 시크릿이 없으면 어드미션이 ${v['pullSecrets']} 시크릿을 추가합니다.`
    if (v['level'])
      return `어드미션이 ${v['name']}의 새 파드에 ${v['level']} 파드 시큐리티 수준을 적용합니다. 실행 중인 파드는 그대로입니다.`
    if (v['kind'] === 'Namespace' && v['isNew'])
      return `${v['name']} 네임스페이스는 이름, 권한, 쿼터의 새 범위입니다. 파드를 시작하지는 않습니다.`
    if (v['hasNoToken'])
      return `파드가 따로 요청하지 않으면 어드미션은 ${v['name']} 서비스 어카운트의 새 파드에 API 토큰을 마운트하지 않습니다.`
    const purpose = v['isCustom']
      ? '커스텀 리소스는 이를 워치하는 컨트롤러가 있어야 동작합니다.'
      : pick(v['kind'], purposes, '이 때문에 바뀐 파드는 없습니다.')
    return josa`${object(v)}가 etcd에 저장되었습니다. ${purpose}`
  }),
  'still-terminating': step('삭제 대기', (v) => {
    const start = josa`${object(v)}가 Terminating 상태로 남아 있습니다.`
    if (v['pod']) return `${start} ${v['pod']} 파드가 쓰는 동안 파이널라이저가 보호합니다.`
    if (v['claim']) return `${start} ${v['claim']} 클레임에 바인딩된 동안 파이널라이저가 보호합니다.`
    if (v['failedNode']) return `${start} ${v['failedNode']}의 kubelet이 종료를 확인해 주지 못합니다.`
    return v['finalizers'] ? `${start} ${v['finalizers']} 파이널라이저가 제거되어야 합니다.` : start
  }),
  gone: step('삭제 완료', (v) => {
    const others = `${v['others']}`.replace(/([A-Z]\w*) ([^,]+)/g, (_, kind, name) => `${name} ${kindName(kind)}`)
    const gone = josa`${object(v)}가 ${v['others'] ? josa`${`${others}${v['hasMore'] ? ' 등' : ''}`}과 함께 ` : ''}사라졌습니다.`
    if (v['pods'] !== 0)
      return `${gone} 파드 ${v['pods']}개도 함께 삭제되었습니다.${v['claims'] ? ` 클레임 ${v['claims']}개는 남습니다.` : ''}`
    if (v['isOrphaning']) return `${gone} 종속 오브젝트는 소유자 없이 남습니다.`
    if (v['users'] !== 0)
      return `${gone} 파드 ${v['users']}개가 이를 쓰며, 실행 중인 컨테이너는 이미 읽은 값을 유지합니다.`
    if (v['selected'])
      return `${gone} 선택하던 파드 ${v['selected']}개${v['isolated'] ? ` 중 ${v['isolated']}개에는 다른 정책이 계속 적용됩니다` : '의 연결을 제한하는 네트워크 정책은 이제 없습니다'}.`
    return `${gone}${pick(v['kind'], afterRemoval, ' 함께 삭제된 파드는 없습니다.')}`
  }),
  recreated: step('다시 생성됨', (v) => josa`${object(v)}가 같은 이름의 새 오브젝트로 다시 생성되었습니다.`),
  'no-change': step('변화 없음', (v) => {
    if (v['hasFailed']) return josa`${actor(v)}가 실패해 바뀐 오브젝트가 없습니다. 이유는 출력에서 확인하세요.`
    if (v['actor'] === 'helm') return 'Helm이 릴리스 기록 외에는 바꾼 오브젝트가 없어 컨트롤러도 할 일이 없습니다.'
    return 'kubectl은 성공했지만 바꿀 것이 없었습니다. 바뀐 오브젝트가 없어 컨트롤러도 할 일이 없습니다.'
  }),
  unanswered: step('응답 없음', () => 'kubectl이 요청을 보냈지만 API 서버가 바로 응답하지 않았습니다.'),
  superseded: step('다음 작업으로 이어짐', (v) => josa`이 작업이 끝나기 전에 다음 작업이 ${v['name']}를 바꿉니다.`),
}
