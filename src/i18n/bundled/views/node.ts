import { josa } from '#wording/ko/josa.ts'
import type { BundledTexts } from '../../messages.ts'
import type { Translated } from '../../text.ts'

const en = {
  machine: 'Machine',
  apiServer: 'API server',
  readiness: { True: 'Node Ready', False: 'Node NotReady', Unknown: 'Node unreachable' },
  notJoined: 'No Node',
  lastHeartbeat: (seconds: number) => `Heartbeat ${seconds}\u00a0s ago`,
  noHeartbeat: 'No recent heartbeat',
  allowed: (seconds: number) => `${seconds}\u00a0s allowed`,
  off: 'Powered off',
  cutOff: 'Cut off',
  states: { running: 'Running', stopped: 'Stopped', missing: 'Not installed' },
  roles: {
    kubelet: 'Asks the runtime for pods over the CRI',
    dockershim: 'In the kubelet: translates CRI for Docker',
    'cri-dockerd': 'Translates CRI calls for Docker',
    dockerd: 'Has containerd run its containers',
    containerd: 'Unpacks images and starts shims',
    shim: 'Parent of a pod’s containers',
    runc: 'Creates namespaces and cgroups, then exits',
  },
  shims: (count: number) => `${count} running`,
  runsBriefly: 'Runs briefly',
  starts: (name: string) => `Started ${name}`,
  calls: (from: string, to: string) => `${from} calls ${to}.`,
  staticPods: 'Static pods',
  files: (count: number) => (count === 0 ? 'No files' : count === 1 ? '1 file' : `${count} files`),
  isStatic: 'static',
  noPod: 'no pod',
  noContainers: 'No containers',
  staleStatus: 'Status is stale',
  exited: (name: string) => `${name} exited`,
  exitCode: (code: number) => `Exit code ${code}`,
  noPods: 'No containers are running here.',
  services: (mode: string, count: number) => `${mode} rules for ${count === 1 ? '1 Service' : `${count} Services`}`,
  endpoints: (count: number) => (count === 0 ? 'no endpoint' : count === 1 ? '1 endpoint' : `${count} endpoints`),

  isOff: 'The machine is off: its containers are gone.',
  isCutOff: 'The network is cut, but the containers keep running.',
  kubeletDown: 'The kubelet is stopped, but the containers keep running.',
  notRestarted: (name: string) =>
    `The container ${name} has exited, and with the kubelet stopped, nothing restarts it.`,
  daemonDown: (name: string) => `${name} is stopped, so no container can start.`,
  shimsKeep: 'The shims keep the existing ones running.',
  notInstalled: (name: string) => `${name} is not installed yet, so this machine cannot run pods.`,
  unregistered: 'No kubelet has registered this machine as a Node.',
  lostIn: (seconds: number) =>
    seconds > 0
      ? `After ${seconds}\u00a0s more of silence, the Node can be marked unreachable.`
      : 'The controller’s next check marks the Node unreachable.',
  unwatched: 'No controller is running to notice the silence.',
  evictsIn: (seconds: number) => `Its pods are evicted in ${seconds}\u00a0s.`,
  silent: 'No heartbeat reaches the API server.',
  healthy: 'The kubelet runs the pods bound to this node, and renews its Lease every 10 s as a heartbeat.',

  inside: (name: string) => `Namespaces and cgroups of ${name}`,
  choose: 'Pod or container',
  close: 'Close',
  pause:
    'pause only sleeps. It holds the shared namespaces, so the pod keeps its IP address when a container restarts.',
  standalone:
    'This container was started with ctr, nerdctl or docker. It belongs to no pod, and the kubelet ignores it.',
  standIn: (image: string) => `${image} is not simulated. A stand-in runs in its place.`,
  container: 'Container',
  namespaces: { net: 'Network', uts: 'Host name', ipc: 'IPC', pid: 'Process IDs', mnt: 'Mounts' },
  owners: { own: 'own', pod: 'pod', node: 'node', other: 'shared' },
  legend: 'own: this container only · pod: shared through pause · node: the machine’s own',
  memory: 'Memory / limit',
  cpu: 'CPU / limit',
  tryIt: 'On the machine:',

  units: 'Units',
}

export type NodeText = Translated<typeof en>

export const nodeText: BundledTexts<typeof en> = {
  en,
  ko: {
    machine: '머신',
    apiServer: 'API 서버',
    readiness: { True: '노드 Ready', False: '노드 NotReady', Unknown: '노드 연결 불가' },
    notJoined: '노드 없음',
    lastHeartbeat: (seconds) => `하트비트 ${seconds}초 전`,
    noHeartbeat: '최근 하트비트 없음',
    allowed: (seconds) => `${seconds}초까지 허용`,
    off: '전원 꺼짐',
    cutOff: '네트워크 끊김',
    states: { running: '실행 중', stopped: '중지됨', missing: '설치 안 됨' },
    roles: {
      kubelet: 'CRI로 런타임에 파드를 요청',
      dockershim: 'kubelet 안에서 CRI를 도커용으로 변환',
      'cri-dockerd': 'CRI 호출을 도커용으로 변환',
      dockerd: '컨테이너 실행을 containerd에 위임',
      containerd: '이미지를 풀고 shim을 시작',
      shim: '파드 컨테이너의 부모 프로세스',
      runc: '네임스페이스와 cgroup을 만들고 종료',
    },
    shims: (count) => `${count}개 실행 중`,
    runsBriefly: '잠깐만 실행',
    starts: (name) => `${name} 시작함`,
    calls: (from, to) => josa`${from}가 ${to}를 호출합니다.`,
    staticPods: '스태틱 파드',
    files: (count) => (count === 0 ? '파일 없음' : `파일 ${count}개`),
    isStatic: '스태틱',
    noPod: '파드 아님',
    noContainers: '컨테이너 없음',
    staleStatus: '상태 갱신 안 됨',
    exited: (name) => `${name} 종료됨`,
    exitCode: (code) => `종료 코드 ${code}`,
    noPods: '실행 중인 컨테이너가 없습니다.',
    services: (mode, count) => `서비스 ${count}개의 ${mode} 규칙`,
    endpoints: (count) => (count === 0 ? '엔드포인트 없음' : `엔드포인트 ${count}개`),

    isOff: '머신이 꺼져 컨테이너가 모두 사라졌습니다.',
    isCutOff: '네트워크는 끊겼지만 컨테이너는 계속 실행됩니다.',
    kubeletDown: 'kubelet은 중지되었지만 컨테이너는 계속 실행됩니다.',
    notRestarted: (name) => `${name} 컨테이너가 종료되었지만 kubelet이 중지되어 있어 재시작되지 않습니다.`,
    daemonDown: (name) => josa`${name}가 중지되어 컨테이너를 시작할 수 없습니다.`,
    shimsKeep: '기존 컨테이너는 shim이 유지합니다.',
    notInstalled: (name) => josa`${name}가 아직 설치되지 않아 파드를 실행할 수 없습니다.`,
    unregistered: '이 머신을 노드로 등록한 kubelet이 없습니다.',
    lostIn: (seconds) =>
      seconds > 0
        ? `${seconds}초 더 응답이 없으면 연결 불가로 처리될 수 있습니다.`
        : '노드가 곧 연결 불가로 처리됩니다.',
    unwatched: '이를 감지할 컨트롤러가 실행 중이 아닙니다.',
    evictsIn: (seconds) => `${seconds}초 뒤 파드가 축출됩니다.`,
    silent: '하트비트가 API 서버에 도달하지 않습니다.',
    healthy: 'kubelet은 이 노드에 배정된 파드를 실행하고, 10초마다 리스를 갱신해 하트비트를 보냅니다.',

    inside: (name) => `${name}의 네임스페이스와 cgroup`,
    choose: '파드 또는 컨테이너',
    close: '닫기',
    pause:
      'pause는 대기만 합니다. 공유 네임스페이스를 유지하므로 컨테이너가 재시작되어도 파드의 IP 주소는 그대로입니다.',
    standalone: 'ctr, nerdctl 또는 docker로 시작한 컨테이너입니다. 파드에 속하지 않으며 kubelet이 관리하지 않습니다.',
    standIn: (image) => `${image} 이미지는 시뮬레이션되지 않아 대체 컨테이너가 실행됩니다.`,
    container: '컨테이너',
    namespaces: { net: '네트워크', uts: '호스트명', ipc: 'IPC', pid: '프로세스 ID', mnt: '마운트' },
    owners: { own: '전용', pod: '파드', node: '노드', other: '공유' },
    legend: '전용: 이 컨테이너만 사용 · 파드: pause를 통해 공유 · 노드: 머신의 것을 사용',
    memory: '메모리 / 제한',
    cpu: 'CPU / 제한',
    tryIt: '머신에서 확인:',

    units: '유닛',
  },
}
