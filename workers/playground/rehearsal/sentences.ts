// What a rehearsal reports. In Korean a noun follows each name, so that no particle depends on its last sound.
import { duration, requestsSentence } from '#common/wording/results.ts'
import type { KubeObject } from '../../apimachinery/object.ts'
import type { DataLoss } from '../../contract/data-loss.ts'
import type { Sentence } from '../../contract/problems.ts'
import type { FailureCause } from '../../contract/traffic.ts'
import type { TrafficCount } from './rehearsal-traffic.ts'

type Objects = readonly Pick<KubeObject, 'metadata'>[]

const maxNames = 3

/** These help only while another pod is ready to take the requests. */
const addPreStop: Sentence = { en: 'A `preStop` delay prevents that.', ko: '`preStop` 대기로 막을 수 있습니다.' }
const remedies: Partial<Record<FailureCause, Sentence>> = {
  'pod-terminating': addPreStop,
  'not-listening': { en: 'A readiness probe prevents that.', ko: '준비성 프로브로 막을 수 있습니다.' },
}

function names(objects: Objects): Sentence {
  const shown = objects.slice(0, maxNames).map(({ metadata }) => `\`${metadata.name}\``)
  const more = objects.length - shown.length
  const en = more > 0 ? [...shown, `${more} more`] : shown
  return {
    en: [en.slice(0, -1).join(', '), en.at(-1)].filter(Boolean).join(' and '),
    ko: `${shown.join(', ')}${more > 0 ? ` 외 ${more}개` : ''}`,
  }
}

/** A sentence about some objects. `is` picks the English word for one or for several. */
function about(
  write: (name: Sentence, is: (one: string, many: string) => string, node: string) => Sentence,
): (objects: Objects, node?: string) => Sentence {
  return (objects, node = '') =>
    write(names(objects), (one, many) => (objects.length === 1 ? one : many), `\`${node}\``)
}

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`

export const sentences = {
  nothingToRehearse: {
    en: 'No workload is running, so there is nothing to rehearse.',
    ko: '실행 중인 워크로드가 없어 리허설할 것이 없습니다.',
  },
  overloaded: {
    en: 'The CPU use of all programs exceeds the limit of 500m in this simulation, so they ran slower and the scenario was not judged.',
    ko: 'JavaScript 프로그램이 이 시뮬레이션의 CPU 한도를 넘어 느리게 실행되었으므로 시나리오를 판정할 수 없습니다.',
  },
  commandFailed: (command: string, stderr: string): Sentence => {
    const error =
      stderr
        .trim()
        .split('\n')
        .at(-1)
        ?.replace(/^error: |\.$/g, '') ?? ''
    return {
      en: `\`${command}\` failed: ${error || 'it did not end'}.`,
      ko: `\`${command}\` 명령이 실패했습니다: ${error || '끝나지 않음'}.`,
    }
  },
  schedulerSaid: (message: string): Sentence => {
    const filters = message.replace(/\.( .*)?$/, '')
    return { en: `A new pod cannot be scheduled: ${filters}.`, ko: `새 파드를 스케줄링할 수 없습니다: ${filters}.` }
  },
  moreProblems: (count: number): Sentence => ({
    en: `${counted(count, 'more problem')} appeared.`,
    ko: `문제가 ${count}개 더 나타났습니다.`,
  }),
  leftOut: about((name, is) => ({
    en: `${name.en} ${is('was', 'were')} not ready beforehand, and ${is('is', 'are')} left out.`,
    ko: `${name.ko} 워크로드는 처음부터 준비되지 않아 제외했습니다.`,
  })),
  emptyServices: about((name, is) => ({
    en: `The ${is('Service', 'Services')} ${name.en} had no ready pod beforehand, and ${is('is', 'are')} not rehearsed.`,
    ko: `${name.ko} 서비스는 처음부터 준비된 파드가 없어 리허설하지 않았습니다.`,
  })),
  noService: {
    en: 'No Service selects these pods, so availability was not measured.',
    ko: '이 파드를 선택하는 서비스가 없어 가용성은 측정하지 않았습니다.',
  },
  keptServing: { en: 'Every Service kept a ready pod.', ko: '모든 서비스에 준비된 파드가 남아 있었습니다.' },
  multiAttach: (claim: string): Sentence => ({
    en: `A new pod waits with a Multi-Attach error: the \`ReadWriteOnce\` volume of the claim \`${claim}\` is still attached to another node.`,
    ko: `새 파드가 Multi-Attach 오류로 대기합니다. \`${claim}\` 클레임의 \`ReadWriteOnce\` 볼륨이 아직 다른 노드에 연결되어 있습니다.`,
  }),
  dataLeftBehind: ({ metadata }: KubeObject, path: string, node: string): Sentence => ({
    en: `\`${metadata.name}\` started on another node without its data: the \`hostPath\` directory \`${path}\` was left behind on \`${node}\`.`,
    ko: `\`${metadata.name}\` 워크로드가 데이터 없이 다른 노드에서 시작되었습니다. \`hostPath\` 디렉터리(\`${path}\`)는 \`${node}\` 노드에 남았습니다.`,
  }),
  dataLost: ({ metadata }: KubeObject, { place, path }: DataLoss): Sentence => ({
    en: `\`${metadata.name}\` lost ${path ? `\`${path}\`` : 'its data'}, which it keeps in ${place === 'emptyDir' ? 'an `emptyDir`' : "its pod's own file system"}.`,
    ko: `\`${metadata.name}\` 워크로드가 ${place === 'emptyDir' ? '`emptyDir` 볼륨' : '파드 자신의 파일 시스템'}에 둔 ${path ? `\`${path}\` 파일을` : '데이터를'} 잃었습니다.`,
  }),
  staleEndpoints: about((name) => ({
    en: `Others would have: a pod of ${name.en} stopped while nodes still sent it connections.`,
    ko: `하지만 노드가 아직 연결을 보내는 동안 ${name.ko} 서비스의 파드가 종료되었으므로 다른 요청은 실패할 수 있습니다.`,
  })),
  addPreStop,
  shortPreStop: {
    en: 'Its `preStop` hook ended too soon here. If the hook calls a program that is unavailable here, the real one may take long enough.',
    ko: '여기서는 `preStop` 훅이 너무 일찍 끝났습니다. 훅이 시뮬레이션되지 않는 프로그램을 호출한다면 실제로는 충분히 기다릴 수도 있습니다.',
  },
  localPath: {
    en: "The class `local-path` keeps each volume on one node. If your cluster has network disks, name their class in the claim's `storageClassName`.",
    ko: '`local-path` 클래스는 볼륨을 노드 하나에 둡니다. 실제 클러스터가 네트워크 디스크를 쓴다면 클레임의 `storageClassName`에 그 클래스를 지정하세요.',
  },
  noTraffic: about((name) => ({
    en: `Requests to ${name.en} failed beforehand too, and are not counted.`,
    ko: `${name.ko} 서비스로 보낸 요청은 처음부터 실패해서 세지 않았습니다.`,
  })),

  rolledOut: (count: number, ms: number): Sentence => ({
    en: `${counted(count, 'workload')} rolled out in ${duration(ms).en}.`,
    ko: `워크로드 ${count}개의 롤아웃이 ${duration(ms).ko} 만에 끝났습니다.`,
  }),
  rolloutStuck: about((name) => ({
    en: `The rollout of ${name.en} never finishes.`,
    ko: `${name.ko} 롤아웃이 끝나지 않습니다.`,
  })),
  finishesOnSameNode: {
    en: "It finishes only if the new pod happens to be scheduled on the old pod's node.",
    ko: '새 파드가 우연히 기존 파드와 같은 노드에 스케줄링될 때만 끝납니다.',
  },
  notRestarted: about((name, is) => ({
    en: `${name.en} ${is('does', 'do')} not roll out automatically, and ${is('was', 'were')} not restarted.`,
    ko: `${name.ko} 워크로드는 자동으로 롤아웃되지 않아 재시작하지 않았습니다.`,
  })),
  recreate: {
    en: 'The strategy `Recreate` stopped all its pods before it started new ones.',
    ko: '`Recreate` 전략이 새 파드를 시작하기 전에 파드를 모두 종료했습니다.',
  },
  maxUnavailable: (value: number | string): Sentence => ({
    en: `With \`maxUnavailable: ${value}\`, its last old pod stopped before a new one was ready.`,
    ko: `\`maxUnavailable: ${value}\` 설정에서 새 파드가 준비되기 전에 마지막 기존 파드가 종료되었습니다.`,
  }),

  nothingToEvict: {
    en: 'A drain would evict none of these pods, so there is nothing to rehearse.',
    ko: '드레인으로 축출될 파드가 없어 리허설할 것이 없습니다.',
  },
  drained: (count: number, ms: number): Sentence => ({
    en: `${counted(count, 'node')} drained in ${duration(ms).en}.`,
    ko: `노드 ${count}개의 드레인이 ${duration(ms).ko} 만에 끝났습니다.`,
  }),
  drainStuck: (node: string): Sentence => ({
    en: `The drain of \`${node}\` never finishes.`,
    ko: `\`${node}\` 드레인이 끝나지 않습니다.`,
  }),
  budgetBlocks: (budget: string, needs: number, has: number): Sentence => ({
    en: `The PodDisruptionBudget \`${budget}\` allows no eviction: it needs ${counted(needs, 'healthy pod')} and has ${has}.`,
    ko: `\`${budget}\` PodDisruptionBudget이 축출을 허용하지 않습니다. 정상 파드가 ${needs}개 필요한데 지금 ${has}개입니다.`,
  }),
  stayTerminating: about((name, is) => ({
    en: `${name.en} ${is('stays', 'stay')} Terminating.`,
    ko: `${name.ko} 파드가 Terminating 상태로 남아 있습니다.`,
  })),
  waitedForNode: about((name, _, node) => ({
    en: `${name.en} lacked pods until ${node} was uncordoned.`,
    ko: `${node} 노드의 차단을 해제할 때까지 ${name.ko} 워크로드의 파드가 부족했습니다.`,
  })),
  notRecoveredAfterDrain: about((name, _, node) => ({
    en: `${name.en} did not recover after the drain of ${node}.`,
    ko: `${node} 드레인 뒤에 ${name.ko} 워크로드가 복구되지 않았습니다.`,
  })),
  evictedTogether: {
    en: 'All its pods were evicted before a replacement was ready. A PodDisruptionBudget that keeps one available makes a drain wait.',
    ko: '대체 파드가 준비되기 전에 파드가 모두 축출되었습니다. 파드 하나를 남겨 두는 PodDisruptionBudget이 있으면 드레인이 기다립니다.',
  },

  recovered: (node: string, ms: number): Sentence => ({
    en: `The application recovered ${duration(ms).en} after \`${node}\` failed.`,
    ko: `\`${node}\` 장애 후 ${duration(ms).ko} 만에 애플리케이션이 복구되었습니다.`,
  }),
  notRecovered: about((name, is, node) => ({
    en: `${name.en} ${is('does', 'do')} not recover while ${node} is off.`,
    ko: `${node} 노드가 꺼져 있는 동안 ${name.ko} 워크로드가 복구되지 않습니다.`,
  })),
  notReplaced: about((name) => ({
    en: `No controller replaces ${name.en}.`,
    ko: `${name.ko} 파드를 대체할 컨트롤러가 없습니다.`,
  })),
  statefulSetWaits: about((name, is) => ({
    en: `${name.en} ${is('stays', 'stay')} Terminating, and a StatefulSet replaces a pod only once its node confirms that it has stopped.`,
    ko: `${name.ko} 파드가 Terminating 상태로 남습니다. 스테이트풀셋은 노드가 종료를 확인해야 파드를 대체합니다.`,
  })),
  markedOutOfService: about((name, is) => ({
    en: `${name.en} ${is('stays', 'stay')} Terminating and cannot be replaced until the node is deleted or tainted \`out-of-service\`. The rehearsal added that taint; on your cluster, an administrator or the provider must act.`,
    ko: `${name.ko} 파드는 노드를 삭제하거나 \`out-of-service\` 테인트를 추가할 때까지 Terminating 상태로 남아 대체되지 않습니다. 리허설에서는 이 테인트를 추가했습니다. 실제 클러스터에서는 관리자나 클라우드 제공자가 조치해야 합니다.`,
  })),
  notEvicted: about((name, is) => ({
    en: `${name.en} ${is('was', 'were')} not evicted from it within 10 minutes.`,
    ko: `${name.ko} 파드는 10분 안에 그 노드에서 축출되지 않았습니다.`,
  })),
  sameNode: (count: number): Sentence => ({
    en: `All ${count} of its pods ran on that node.`,
    ko: `파드 ${count}개가 모두 그 노드에 있었습니다.`,
  }),

  singleReplica: { en: 'It has a single replica.', ko: '레플리카가 하나뿐입니다.' },
  outage: ({ metadata }: KubeObject, ms: number): Sentence => ({
    en: `The Service \`${metadata.name}\` had no ready pod for ${duration(ms).en}.`,
    ko: `\`${metadata.name}\` 서비스에 ${duration(ms).ko} 동안 준비된 파드가 없었습니다.`,
  }),
  stillDown: ({ metadata }: KubeObject): Sentence => ({
    en: `The Service \`${metadata.name}\` is left without a ready pod.`,
    ko: `\`${metadata.name}\` 서비스에 준비된 파드가 하나도 남지 않습니다.`,
  }),
  otherOutages: about((name) => ({ en: `${name.en} also had an outage.`, ko: `${name.ko} 서비스도 중단되었습니다.` })),
  notReached: about((name, is) => ({
    en: `No request reaches ${name.en}, so this count leaves out ${is('its outage', 'their outages')}. A rehearsal makes no assumed calls, but an image description can add the calls to ${is('it', 'them')}.`,
    ko: `${name.ko} 서비스에는 요청이 가지 않으므로 그 중단은 이 수치에 반영되지 않습니다. 리허설에서는 추정한 호출을 하지 않지만, 이미지 동작을 기술하면 호출을 추가할 수 있습니다.`,
  })),
  publishesNotReady: about((name) => ({
    en: `The Service ${name.en} sets \`publishNotReadyAddresses\`, so its requests also go to pods that are not ready.`,
    ko: `${name.ko} 서비스는 \`publishNotReadyAddresses\` 설정 때문에 준비되지 않은 파드에도 요청을 보냅니다.`,
  })),
  requests: ({ total, failed, mainCause }: TrafficCount, omitsRemedy: boolean): Sentence => {
    const { en, ko } = requestsSentence(total, failed, mainCause)
    const remedy = mainCause && !omitsRemedy ? remedies[mainCause] : undefined
    return remedy ? { en: `${en} ${remedy.en}`, ko: `${ko} ${remedy.ko}` } : { en, ko }
  },
}
