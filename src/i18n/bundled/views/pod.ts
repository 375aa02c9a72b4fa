import { josa } from '#wording/ko/josa.ts'
import type { BundledTexts } from '../../messages.ts'
import type { Translated } from '../../text.ts'

const failures = (count: number): string => (count === 1 ? '1 more failure' : `${count} more failures`)

const en = {
  pod: 'Pod',
  roles: { init: 'Init', sidecar: 'Sidecar', app: 'Container', ephemeral: 'Ephemeral' },
  initOrder: 'Start first, in order',
  sharedAddress: 'shared by its containers',
  nodeAddress: 'the node’s address',
  noAddress: 'No IP address',
  onNode: (node: string) => `on ${node}`,
  isDeleted: 'Deleted',
  phases: {
    waiting: 'Waiting',
    pulling: 'Pulling image',
    running: 'Not ready',
    ready: 'Ready',
    preStop: 'preStop',
    stopping: 'Stopping',
    backOff: 'Back-off',
    lost: 'Not running',
  },
  running: 'Running',
  completed: 'Completed',
  exit: (code: number) => `Exit ${code}`,
  probes: { Startup: 'Startup', Liveness: 'Liveness', Readiness: 'Readiness' },
  probeResults: { idle: 'idle', passed: 'passed', failed: 'failing' },
  failedOf: (count: number, threshold: number) => `failed ${count} of ${threshold}`,
  every: (action: string, seconds: number) => `${action} every ${seconds}\u00a0s`,
  contents: { processes: 'Processes', files: 'Written files', lost: 'Lost when it exited' },
  noProbes: 'No probes',
  cpu: 'CPU',
  memory: 'Memory',
  request: (amount: string) => `request ${amount}`,
  limit: (amount: string) => `limit ${amount}`,
  noLimit: 'no limit',
  noResources: 'No requests or limits',
  readOnly: 'read-only',
  mountedAt: (volume: string, container: string, path: string) => `${container} mounts ${volume} at ${path}.`,
  timeline: 'Time line',
  now: 'now',
  exitedInTime: 'exited after SIGTERM',
  ago: (seconds: number) => `${seconds}\u00a0s ago`,
  waits: (seconds: number) => `back-off ${seconds}\u00a0s`,
  grace: (seconds: number) => `grace period ${seconds}\u00a0s`,

  deleted: 'This pod has been deleted.',
  machine: {
    off: (node: string) => `${node} is off, so nothing of this pod runs, whatever the API last heard.`,
    'cut-off': (node: string) => `${node} is cut off. Its containers keep running, but the API gets no updates.`,
    'no-kubelet': (node: string) => `The kubelet on ${node} is down: nothing probes or restarts these containers.`,
  },
  stoppedFor: {
    liveness: (name: string) => `The kubelet stopped ${name} because its liveness probe failed.`,
    startup: (name: string) => `The kubelet stopped ${name} because its startup probe failed.`,
    change: (name: string) => `The kubelet stopped ${name} because its definition changed.`,
  },
  preStop: (name: string, seconds: number) =>
    `The preStop hook of ${name} runs before SIGTERM. ${seconds}\u00a0s of the grace period are left.`,
  stopping: (name: string, seconds: number) =>
    `${name} got SIGTERM. Unless it exits, SIGKILL follows in ${seconds}\u00a0s.`,
  unscheduled: 'The pod has no node yet.',
  backOff: (seconds: number) =>
    seconds > 0 ? `The kubelet backs off and restarts it in ${seconds}\u00a0s.` : 'The kubelet is about to restart it.',
  pulling: (image: string) => `The node is pulling the image ${image}.`,
  lost: (name: string) => `${name} is not running, and the API has not heard of it yet.`,
  preparing: 'The kubelet is preparing the pod’s volumes, network and containers.',
  cleaningUp: 'The kubelet is cleaning up the pod.',
  initializing: (name: string) => `Init container ${name} must succeed before the next container starts.`,
  probeWillRestart: (name: string, kind: string, left: number) =>
    `The ${kind.toLowerCase()} probe of ${name} fails. ${left > 0 ? `After ${failures(left)}, the` : 'The'} kubelet restarts it.`,
  readinessWillFail: (name: string, left: number) =>
    `The readiness probe of ${name} fails. After ${failures(left)}, Services stop sending it requests.`,
  readinessFails: (name: string) =>
    `The readiness probe of ${name} fails. It keeps running, but Services send the pod no requests.`,
  throttled: (name: string) => `${name} is at its CPU limit. Any further work has to wait (throttling).`,
  restarted: 'It was restarted in the same pod.',
  awaitsProbe: (name: string) => `${name} is running, and is not ready until its probe passes.`,
  notReady: 'The containers are running, but the pod is not reported as ready.',
  ready: 'The readiness probes pass, so the pod can receive requests.',
  started: 'The containers are running, and the pod is ready.',
  readyUnprobed: 'With no readiness probe, the pod counts as ready as soon as its containers have started.',
  overLimit: (name: string) => `${name} exceeded its memory limit and was killed (OOMKilled).`,
  outOfMemory: (name: string) => `${name} was killed because the node ran out of memory (OOMKilled).`,
  ignoredSigterm: (name: string) => `${name} did not exit within the grace period and got SIGKILL.`,
  obeyedSigterm: (name: string, code: number) => `${name} exited after SIGTERM with code ${code}.`,
  killed: (name: string) => `${name} exited with code 137 (SIGKILL).`,
  exited: (name: string, code: number) => `${name} exited with code ${code}.`,

  crash: 'Crash',
}

export type PodText = Translated<typeof en>

const koProbes = { Startup: '스타트업', Liveness: '활성', Readiness: '준비성' }

export const podText: BundledTexts<typeof en> = {
  en,
  ko: {
    pod: '파드',
    roles: { init: '초기화', sidecar: '사이드카', app: '컨테이너', ephemeral: '임시' },
    initOrder: '먼저 순서대로 시작',
    sharedAddress: '모든 컨테이너가 공유',
    nodeAddress: '노드의 주소',
    noAddress: 'IP 주소 없음',
    onNode: (node) => `노드 ${node}`,
    isDeleted: '삭제됨',
    phases: {
      waiting: '대기 중',
      pulling: '이미지 받는 중',
      running: '준비 안 됨',
      ready: '준비됨',
      preStop: 'preStop',
      stopping: '종료 중',
      backOff: '백오프',
      lost: '실행 중 아님',
    },
    running: '실행 중',
    completed: '완료',
    exit: (code) => `종료 코드 ${code}`,
    probes: { Startup: '스타트업 프로브', Liveness: '활성 프로브', Readiness: '준비성 프로브' },
    probeResults: { idle: '대기', passed: '성공', failed: '실패' },
    failedOf: (count, threshold) => `실패 ${count}/${threshold}`,
    every: (action, seconds) => `${seconds}초마다 ${action}`,
    contents: { processes: '프로세스', files: '기록한 파일', lost: '종료되며 사라진 파일' },
    noProbes: '프로브 없음',
    cpu: 'CPU',
    memory: '메모리',
    request: (amount) => `요청 ${amount}`,
    limit: (amount) => `제한 ${amount}`,
    noLimit: '제한 없음',
    noResources: '요청과 제한 없음',
    readOnly: '읽기 전용',
    mountedAt: (volume, container, path) => `${container} 컨테이너가 ${volume} 볼륨을 ${path}에 마운트합니다.`,
    timeline: '타임라인',
    now: '현재',
    exitedInTime: 'SIGTERM 후 종료',
    ago: (seconds) => `${seconds}초 전`,
    waits: (seconds) => `백오프 ${seconds}초`,
    grace: (seconds) => `유예 기간 ${seconds}초`,

    deleted: '이 파드는 삭제되었습니다.',
    machine: {
      off: (node) => `${node}의 전원이 꺼져 있어 API에 남은 상태와 관계없이 아무것도 실행되지 않습니다.`,
      'cut-off': (node) => `${node}의 네트워크가 끊겼습니다. 컨테이너는 계속 실행되지만 API에는 보고되지 않습니다.`,
      'no-kubelet': (node) => `${node}의 kubelet이 중지되어 프로브도 재시작도 이루어지지 않습니다.`,
    },
    stoppedFor: {
      liveness: (name) => josa`활성 프로브가 실패해 kubelet이 ${name}를 중지했습니다.`,
      startup: (name) => josa`스타트업 프로브가 실패해 kubelet이 ${name}를 중지했습니다.`,
      change: (name) => josa`정의가 바뀌어 kubelet이 ${name}를 중지했습니다.`,
    },
    preStop: (name, seconds) =>
      `SIGTERM에 앞서 ${name}의 preStop 훅을 실행합니다. 유예 기간은 ${seconds}초 남았습니다.`,
    stopping: (name, seconds) =>
      josa`${name}가 SIGTERM을 받았습니다. 종료하지 않으면 ${seconds}초 뒤 SIGKILL을 받습니다.`,
    unscheduled: '아직 노드가 정해지지 않았습니다.',
    backOff: (seconds) => (seconds > 0 ? `kubelet이 ${seconds}초 뒤에 재시작합니다.` : 'kubelet이 곧 재시작합니다.'),
    pulling: (image) => `노드가 ${image} 이미지를 받고 있습니다.`,
    lost: (name) => josa`${name}는 실행 중이 아니지만 API에는 아직 반영되지 않았습니다.`,
    preparing: 'kubelet이 파드의 볼륨, 네트워크, 컨테이너를 준비하고 있습니다.',
    cleaningUp: 'kubelet이 파드를 정리하고 있습니다.',
    initializing: (name) => josa`초기화 컨테이너 ${name}가 성공해야 다음 컨테이너가 시작됩니다.`,
    probeWillRestart: (name, kind, left) =>
      `${name}의 ${koProbes[kind as keyof typeof koProbes]} 프로브가 실패했습니다. ${left > 0 ? `${left}번 더 실패하면 ` : ''}kubelet이 재시작합니다.`,
    readinessWillFail: (name, left) =>
      `${name}의 준비성 프로브가 실패했습니다. ${left}번 더 실패하면 서비스가 요청을 보내지 않습니다.`,
    readinessFails: (name) =>
      `${name}의 준비성 프로브가 실패했습니다. 계속 실행되지만 서비스는 요청을 보내지 않습니다.`,
    throttled: (name) => josa`${name}가 CPU 제한에 닿았습니다. 그 이상의 작업은 기다려야 합니다(스로틀링).`,
    restarted: '같은 파드 안에서 재시작되었습니다.',
    awaitsProbe: (name) => josa`${name}는 실행 중이며 프로브가 성공해야 준비 상태가 됩니다.`,
    notReady: '컨테이너는 실행 중이지만 파드는 준비 상태로 보고되지 않았습니다.',
    ready: '준비성 프로브가 성공해 파드가 요청을 받을 수 있습니다.',
    started: '컨테이너가 실행 중이고 파드가 준비되었습니다.',
    readyUnprobed: '준비성 프로브가 없어 컨테이너가 시작되자마자 준비된 것으로 간주합니다.',
    overLimit: (name) => josa`${name}가 메모리 제한을 넘어 강제 종료되었습니다(OOMKilled).`,
    outOfMemory: (name) => josa`노드의 메모리가 부족해 ${name}가 강제 종료되었습니다(OOMKilled).`,
    ignoredSigterm: (name) => josa`${name}가 유예 기간 안에 종료하지 않아 SIGKILL을 받았습니다.`,
    obeyedSigterm: (name, code) => josa`${name}가 SIGTERM을 받고 종료했습니다(코드 ${code}).`,
    killed: (name) => josa`${name}가 종료했습니다(코드 137, SIGKILL).`,
    exited: (name, code) => josa`${name}가 종료했습니다(코드 ${code}).`,

    crash: '강제 종료',
  },
}
