import { josa } from '#common/wording/ko/josa.ts'
import type { TextPart, Translated } from '../part.ts'

const en = {
  inTime: (time: string) => `in ${time}`,
  seconds: (n: number) => `${n} s`,
  more: (n: number) => `and ${n} more`,

  // A Deployment.
  share: (written: string, of: number, exact: string) => `${written} of ${of} is ${exact}`,
  roundedUp: 'rounded up',
  roundedDown: 'rounded down',
  raised: 'both round to 0, so one pod may be unavailable',

  // What comes next.
  next: 'Next action',
  done: 'None: the rollout is complete.',
  doneHeld: 'None: all pods at or above the partition are updated.',
  paused: 'None: the rollout is paused. Scaling still works, but template changes wait.',
  scale: (name: string, from: number, to: number) => `Scales ${name} from ${from} to ${to}.`,
  create: (names: string) => `Creates ${names}.`,
  delete: (names: string) => `Deletes ${names}.`,
  tight: (most: number, least: number) =>
    `The rollout is at its maximum of ${most} pods and its minimum of ${least} available. Waiting for:`,
  untilAvailable: 'Waiting for these pods to become available:',
  untilScaled: 'Waiting for the number of pods to match the desired count.',
  untilGone: 'Waiting for these pods to terminate:',
  byHand: 'With OnDelete, an old pod is replaced only when you delete it.',
  availableIn: (time: string) => `ready; available in ${time}`,
  deadline: (time: string, left: string) => `The progress deadline is ${time} (in ${left}).`,
  deadlinePassed: (seconds: number) =>
    `No progress for ${seconds} s (ProgressDeadlineExceeded). The controller keeps retrying.`,

  // StatefulSets and DaemonSets.
  ordered: 'OrderedReady: each pod waits for the previous one. Updates start at the highest ordinal.',
  atOnce: 'Parallel: pods do not wait for each other.',
  daemons: 'One pod on each eligible node.',
  mayMiss: (n: number) => `up to ${n} unavailable`,
  mayDouble: (n: number) => `up to ${n} extra`,
  partition: (n: number) => `Partition ${n}: pods with a lower ordinal keep the old template.`,
  held: (n: number) => (n === 1 ? '1 pod still has the old template.' : `${n} pods still have the old template.`),

  // A Service.
  externalName: 'An ExternalName Service is a DNS alias. It has no endpoints or rules.',
  slices: (ready: number, notReady: number) =>
    notReady === 0 ? `${ready} ready` : `${ready} ready, ${notReady} not ready`,
  noSlices: 'There is no EndpointSlice yet.',
  rules: 'Rules on the nodes',
  everyNode: 'the same on every node',
  headless: 'A headless Service has no cluster IP or rules. DNS returns the pods’ addresses.',
  rulesHint: 'In iptables-save format. Rules that only mark packets are omitted.',

  // A node.
  grace: (grace: number, look: number) =>
    `It becomes NotReady after more than ${grace} s without a heartbeat. The controller checks every ${look} s, so it may take up to ${2 * look} s more.`,
  taints: 'Taints',
  noTaints: 'None. An unreachable node gets unreachable:NoSchedule and unreachable:NoExecute.',
  heldBack: (silent: number, nodes: number) =>
    `${silent} of ${nodes} nodes are NotReady. The controller suspects a network failure and has suspended evictions.`,
  fates: 'Pods on this node',
  leavesAfter: (seconds: number) =>
    seconds === 0 ? 'evicted as soon as the node is tainted' : `evicted ${seconds} s after the taint`,
  leavesAt: (time: string) => `evicted at ${time}`,
  leavesNow: 'being evicted',
  leaving: 'Terminating until its kubelet confirms',
  stays: {
    daemon: 'not evicted: DaemonSet pods tolerate the taint indefinitely',
    static: 'not evicted: the kubelet manages static pods',
    tolerates: 'not evicted: tolerates the taint indefinitely',
  },
  noPods: 'No pods.',
}

export type DetailsText = Translated<typeof en>

const ko: Translated<typeof en> = {
  inTime: (time) => `${time} 뒤`,
  seconds: (n) => `${n}초`,
  more: (n) => `외 ${n}개`,

  share: (written, of, exact) => josa`${of}개의 ${written}는 ${exact}`,
  roundedUp: '올림',
  roundedDown: '내림',
  raised: '둘 다 0이므로 파드 1개까지 사용 불가를 허용합니다',

  next: '다음 작업',
  done: '없습니다. 롤아웃이 완료되었습니다.',
  doneHeld: '없습니다. 파티션 이상의 파드가 모두 업데이트되었습니다.',
  paused: '롤아웃이 일시 정지되었습니다. 스케일링은 가능하지만 템플릿 변경은 보류됩니다.',
  scale: (name, from, to) => `${name}: ${from}개에서 ${to}개로 조정합니다.`,
  create: (names) => `생성: ${names}`,
  delete: (names) => `삭제: ${names}`,
  tight: (most, least) => `최대 파드 수(${most}개)와 최소 가용 파드 수(${least}개)에 도달해 다음 파드를 기다립니다:`,
  untilAvailable: '다음 파드가 사용 가능해지기를 기다립니다:',
  untilScaled: '파드 수가 원하는 수와 같아지기를 기다립니다.',
  untilGone: '다음 파드가 종료되기를 기다립니다:',
  byHand: 'OnDelete 전략에서는 이전 파드를 직접 삭제해야 교체됩니다.',
  availableIn: (time) => `Ready, ${time} 뒤 사용 가능`,
  deadline: (time, left) => `진행 기한은 ${time}입니다(${left} 남음).`,
  deadlinePassed: (seconds) =>
    `${seconds}초 동안 진행되지 않았습니다(ProgressDeadlineExceeded). 컨트롤러는 계속 재시도합니다.`,

  ordered: 'OrderedReady: 각 파드는 앞 순번의 파드를 기다립니다. 업데이트는 마지막 순번부터 진행됩니다.',
  atOnce: 'Parallel: 파드가 서로 기다리지 않습니다.',
  daemons: '조건에 맞는 노드마다 파드를 하나씩 실행합니다.',
  mayMiss: (n) => `사용 불가 최대 ${n}개`,
  mayDouble: (n) => `추가 파드 최대 ${n}개`,
  partition: (n) => `파티션 ${n}: 순번이 더 낮은 파드는 이전 템플릿을 유지합니다.`,
  held: (n) => `파드 ${n}개가 이전 템플릿을 유지하고 있습니다.`,

  externalName: 'ExternalName 서비스는 DNS 별칭이므로 엔드포인트와 규칙이 없습니다.',
  slices: (ready, notReady) => (notReady === 0 ? `${ready}개 Ready` : `${ready}개 Ready, ${notReady}개 Ready 아님`),
  noSlices: '아직 엔드포인트슬라이스가 없습니다.',
  rules: '노드의 규칙',
  everyNode: '모든 노드에서 같음',
  headless: '헤드리스 서비스에는 클러스터 IP와 규칙이 없습니다. DNS가 파드의 주소를 반환합니다.',
  rulesHint: 'iptables-save 형식입니다. 패킷 마킹 규칙은 생략했습니다.',

  grace: (grace, look) =>
    `하트비트가 ${grace}초 넘게 없으면 NotReady가 됩니다. 컨트롤러가 ${look}초마다 확인하므로 최대 ${2 * look}초 더 걸릴 수 있습니다.`,
  taints: '테인트',
  noTaints: '없습니다. 연결이 끊기면 unreachable:NoSchedule과 unreachable:NoExecute가 추가됩니다.',
  heldBack: (silent, nodes) =>
    `노드 ${nodes}개 중 ${silent}개가 NotReady입니다. 컨트롤러가 네트워크 장애로 판단해 축출을 중단했습니다.`,
  fates: '이 노드의 파드',
  leavesAfter: (seconds) => (seconds === 0 ? '테인트 추가 즉시 축출' : `테인트 추가 ${seconds}초 뒤에 축출`),
  leavesAt: (time) => `${time}에 축출`,
  leavesNow: '축출 중',
  leaving: 'kubelet이 확인할 때까지 Terminating',
  stays: {
    daemon: '유지: 데몬셋 파드에는 무기한 톨러레이션이 있습니다',
    static: '유지: 스태틱 파드는 kubelet이 관리합니다',
    tolerates: '유지: 무기한 톨러레이션이 있습니다',
  },
  noPods: '파드가 없습니다.',
}

export const detailsText: TextPart<typeof en> = { en, ko }
