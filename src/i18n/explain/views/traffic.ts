import { josa } from '#common/wording/ko/josa.ts'
import type { DataLoss } from '#workers/contract/data-loss.ts'
import type { AssumedCost, FailureCause, TrafficCulprit } from '#workers/contract/traffic.ts'
import type { TextPart } from '../../part.ts'

/** Names, or ''. */
export type Where = Readonly<Record<'pod' | 'machine' | 'policy', string>> & { readonly service?: string }
type Failing = { readonly subject: string; readonly isPartial: boolean; readonly isAssumed: boolean }

const en = {
  send: 'Send traffic',
  sendTo: (target: string) => `Send traffic to ${target}`,
  title: (target: string) => `Requests to ${target}`,
  menu: 'Traffic',
  rate: (perSecond: number) => `${perSecond}/s`,
  rateChoice: (perSecond: number) => `${perSecond} a second`,
  editRequest: 'Change host and path…',
  notFound: (path: string) => `The server has nothing at “${path}”, and responded with 404.`,
  fields: { rate: 'Per second', host: 'Host', path: 'Path', port: 'Port' },
  requestHint:
    'An empty field follows the target’s first port and rule. Redirects are followed, and an HTTPS port gets HTTPS.',
  hostRule: 'A host name, such as shop.example.com',
  pathRule: 'Starts with / and has no spaces',
  stop: 'Stop traffic',
  stopped: 'stopped',
  succeeded: (count: string) => `${count} succeeded`,
  failed: (count: string) => `${count} failed`,
  andMore: (routes: string, count: number) => `${routes} and ${count} more`,
  impact: ({ subject, isPartial, isAssumed }: Failing, cause: string | undefined) =>
    `${isPartial ? 'Some requests' : 'Requests'} to ${subject} ${isAssumed ? 'may fail' : 'fail'}${cause ? `, because ${cause}` : ''}.`,
  culprits: {
    missing: ({ service }: TrafficCulprit) => `there is no Service \`${service}\``,
    'no-ready-pod': ({ service }: TrafficCulprit) => `Service \`${service}\` has no ready pod`,
    unreachable: ({ service, caller }: TrafficCulprit) => `\`${caller}\` cannot reach \`${service}\``,
    errors: ({ service }: TrafficCulprit) => `\`${service}\` responds with errors`,
  },
  assumedCall: ({ caller, assumedFrom }: TrafficCulprit) =>
    `The call from \`${caller}\` is assumed from \`${assumedFrom}\`.`,
  assumedCost: ({ workload, cpuMs }: AssumedCost) =>
    `This rests on an assumption: ${workload} is overloaded if a request costs it ${cpuMs} ms of CPU.`,
  alsoFailing: (routes: string) => `Those to ${routes} fail for another reason.`,
  dataLost: ({ name, place, path }: DataLoss, others: number) =>
    `Data is lost: pod \`${name}\` kept ${path ? `\`${path}\`` : 'it'} in ${place === 'emptyDir' ? 'an `emptyDir`' : 'its own file system'}.${others > 0 ? ` The data of ${others} more ${others > 1 ? 'pods' : 'pod'} is lost too.` : ''}`,
  noFailure: 'No failed request is recorded up to this moment.',
  whyTitle: 'Why requests failed',
  at: (time: string) => `At ${time}`,
  clientSaw: 'The client saw',
  rewind: 'Go to this moment',
  close: 'Close',
  clients: 'Clients',
  causes: {
    'no-address': 'No address',
    'name-not-found': 'Name not found',
    'dns-unavailable': 'No DNS reply',
    'no-route': 'No rule matches',
    'no-backend': 'No such backend',
    'no-endpoints': 'No ready pod',
    policy: 'Denied by policy',
    'node-unreachable': 'Node unreachable',
    dropped: 'Lost on the way',
    'not-listening': 'Not listening',
    'pod-terminating': 'Already stopped',
    reset: 'Cut off',
    timeout: 'Timed out',
    overloaded: 'Overloaded',
    'http-error': 'Returns errors',
    dependency: 'An assumed call fails',
    tls: 'TLS failed',
    'redirect-loop': 'Redirect loop',
  } satisfies Record<FailureCause, string>,
  why: {
    'no-address': (_: Where) =>
      'There is no address to send to: the Ingress or Gateway does not exist or has no controller, or the Service has no TCP port.',
    'name-not-found': (_: Where) => 'Cluster DNS has no address for the Service’s name.',
    'dns-unavailable': (_: Where) => 'Cluster DNS did not answer, so the client never learned the Service’s address.',
    'no-route': (_: Where) => 'The request reached the proxy, but no rule matches its host and path.',
    'no-backend': (_: Where) =>
      'The request or its Ingress rule names a port that the Service does not have, or a Service that does not exist.',
    'no-endpoints': (_: Where) => 'The Service had no ready pod to send the request to.',
    policy: ({ policy }: Where) => `No rule of NetworkPolicy ${policy} allows this connection, so it was dropped.`,
    'node-unreachable': ({ machine }: Where) =>
      `The request was sent to ${machine}, which was off or cut off from the network.`,
    dropped: ({ machine }: Where) =>
      `A firewall rule, a missing or wrong route or a closed port on ${machine} stopped the request.`,
    'not-listening': ({ pod }: Where) =>
      !pod
        ? 'Nothing listened at the address that the request was sent to.'
        : `The Service sent the request to pod ${pod}, but nothing there listened on the target port. A readiness probe keeps a pod out until it responds.`,
    'pod-terminating': ({ pod }: Where) =>
      `${pod ? `Pod ${pod}` : 'A pod'} had stopped listening, but a node’s rules still pointed to it. A preStop delay gives every node time to catch up. If failures go on, check kube-proxy.`,
    reset: ({ pod }: Where) =>
      pod
        ? `The process in pod ${pod} exited before it had responded.`
        : 'The connection was closed before a response came.',
    timeout: ({ pod }: Where) =>
      pod
        ? `Pod ${pod} did not respond within 2 seconds.`
        : 'No response came within 2 seconds, and the request reached none of the Service’s pods.',
    overloaded: ({ pod }: Where) =>
      pod
        ? `Pod ${pod} responded that it cannot take more requests.`
        : 'The proxy responded that it cannot take more requests.',
    'http-error': ({ pod }: Where) =>
      pod ? `Pod ${pod} responded with an error.` : 'The proxy responded with an error.',
    dependency: ({ service }: Where) =>
      `A stand-in is assumed to call the Service ${service}, because its settings name it, and that call failed.`,
    tls: (_: Where) => 'The TLS handshake failed: the port serves plain HTTP, or has no certificate for this host.',
    'redirect-loop': (_: Where) => 'Each response redirected to another, and the client gave up after ten.',
  } satisfies Record<FailureCause, (where: Where) => string>,
}

export type TrafficText = typeof en

export const trafficText: TextPart<typeof en> = {
  en,
  ko: {
    send: '트래픽 보내기',
    sendTo: (target) => `${target}에 트래픽 보내기`,
    title: (target) => `${target} 요청`,
    menu: '트래픽',
    rate: (perSecond) => `초당 ${perSecond}회`,
    rateChoice: (perSecond) => `초당 ${perSecond}회`,
    editRequest: '호스트와 경로 바꾸기…',
    notFound: (path) => `서버가 404로 응답했습니다. ${path} 경로에는 아무것도 없습니다.`,
    fields: { rate: '초당 요청', host: '호스트', path: '경로', port: '포트' },
    requestHint:
      '비워 둔 항목은 대상의 첫 번째 포트와 규칙을 따릅니다. 리다이렉트를 따라가며, HTTPS 포트에는 HTTPS로 보냅니다.',
    hostRule: 'shop.example.com 같은 호스트 이름',
    pathRule: '/로 시작하고 공백이 없어야 합니다',
    stop: '트래픽 중지',
    stopped: '중지됨',
    succeeded: (count) => `성공 ${count}`,
    failed: (count) => `실패 ${count}`,
    andMore: (routes, count) => `${routes} 외 ${count}개`,
    impact: ({ subject, isPartial, isAssumed }, cause) =>
      `${subject} 요청${isPartial ? ' 일부가' : '이'} ${isAssumed ? '실패할 수 있습니다' : '실패합니다'}.${cause ? ` 원인: ${cause}.` : ''}`,
    culprits: {
      missing: ({ service }) => `\`${service}\` 서비스 없음`,
      'no-ready-pod': ({ service }) => `\`${service}\` 서비스에 준비된 파드 없음`,
      unreachable: ({ service, caller }) => `\`${caller}\`에서 \`${service}\`에 연결 불가`,
      errors: ({ service }) => `\`${service}\`의 오류 응답`,
    },
    assumedCall: ({ caller, assumedFrom }) => `\`${caller}\`의 이 호출은 \`${assumedFrom}\`에서 추정한 것입니다.`,
    assumedCost: ({ workload, cpuMs }) =>
      `요청 하나에 CPU ${cpuMs}ms가 든다는 가정에 따른 결과입니다. 이 가정에서 ${workload} 워크로드는 과부하 상태입니다.`,
    alsoFailing: (routes) => `${routes} 요청은 다른 이유로 실패합니다.`,
    dataLost: ({ name, place, path }, others) =>
      `\`${name}\` 파드${place === 'emptyDir' ? '의 `emptyDir`' : ' 안'}에 있던 ${path ? `\`${path}\` 파일이` : '데이터가'} 사라졌습니다.${others > 0 ? ` 다른 파드 ${others}개도 같습니다.` : ''}`,
    noFailure: '이 시점까지 기록된 실패 요청이 없습니다.',
    whyTitle: '요청이 실패한 이유',
    at: (time) => `${time} 시점`,
    clientSaw: '클라이언트가 받은 오류',
    rewind: '이 시점으로 이동',
    close: '닫기',
    clients: '클라이언트',
    causes: {
      'no-address': '주소 없음',
      'name-not-found': '이름 조회 실패',
      'dns-unavailable': 'DNS 응답 없음',
      'no-route': '맞는 규칙 없음',
      'no-backend': '백엔드 없음',
      'no-endpoints': '준비된 파드 없음',
      policy: '정책으로 차단',
      'node-unreachable': '노드 연결 불가',
      dropped: '패킷 유실',
      'not-listening': '포트 닫힘',
      'pod-terminating': '이미 종료됨',
      reset: '연결 끊김',
      timeout: '시간 초과',
      overloaded: '과부하',
      'http-error': '오류 응답',
      dependency: '추정한 호출 실패',
      tls: 'TLS 실패',
      'redirect-loop': '리다이렉트 반복',
    },
    why: {
      'no-address': () =>
        '요청을 보낼 주소가 없습니다. 인그레스나 게이트웨이가 없거나, 이를 처리할 컨트롤러가 없거나, 서비스에 TCP 포트가 없습니다.',
      'name-not-found': () => '클러스터 DNS에 이 서비스 이름의 주소가 없습니다.',
      'dns-unavailable': () => '클러스터 DNS가 응답하지 않아 클라이언트가 서비스의 주소를 알아내지 못했습니다.',
      'no-route': () => '요청이 프록시에 도착했지만 호스트와 경로에 맞는 규칙이 없습니다.',
      'no-backend': () => '요청이나 인그레스 규칙이 서비스에 없는 포트 또는 존재하지 않는 서비스를 가리킵니다.',
      'no-endpoints': () => '요청을 받을 준비된 파드가 서비스에 없었습니다.',
      policy: ({ policy }) => `네트워크 정책 ${policy}에 이 연결을 허용하는 규칙이 없어 차단되었습니다.`,
      'node-unreachable': ({ machine }) =>
        josa`요청이 ${machine}로 향했지만, 이 노드는 꺼져 있거나 네트워크가 끊겨 있었습니다.`,
      dropped: ({ machine }) => `${machine}에서 방화벽 규칙, 없거나 잘못된 라우트, 닫힌 포트 중 하나에 막혔습니다.`,
      'not-listening': ({ pod }) =>
        !pod
          ? '요청을 보낸 주소에서 포트를 연 프로세스가 없었습니다.'
          : `서비스가 요청을 ${pod} 파드로 보냈지만 대상 포트를 연 프로세스가 없었습니다. 준비성 프로브가 있으면 응답할 수 있을 때까지 파드에 요청을 보내지 않습니다.`,
      'pod-terminating': ({ pod }) =>
        `${pod || '대상'} 파드는 이미 포트를 닫았는데 노드의 규칙은 아직 이 파드를 가리켰습니다. preStop으로 잠시 기다리면 모든 노드가 규칙을 갱신할 시간이 생깁니다. 실패가 계속되면 kube-proxy를 확인하세요.`,
      reset: ({ pod }) =>
        pod ? `${pod} 파드의 프로세스가 응답하기 전에 종료되었습니다.` : '응답이 오기 전에 연결이 끊겼습니다.',
      timeout: ({ pod }) =>
        pod
          ? `${pod} 파드가 2초 안에 응답하지 않았습니다.`
          : '2초 안에 응답이 없었고, 요청은 서비스의 어느 파드에도 도달하지 못했습니다.',
      overloaded: ({ pod }) =>
        pod
          ? `${pod} 파드가 요청을 더 받을 수 없다고 응답했습니다.`
          : '프록시가 요청을 더 받을 수 없다고 응답했습니다.',
      'http-error': ({ pod }) => (pod ? `${pod} 파드가 오류로 응답했습니다.` : '프록시가 오류로 응답했습니다.'),
      dependency: ({ service }) =>
        `대체 컨테이너의 설정에 ${service} 서비스가 적혀 있어 호출한다고 추정했고, 그 호출이 실패했습니다.`,
      tls: () => 'TLS 핸드셰이크에 실패했습니다. 이 포트가 일반 HTTP만 제공하거나 이 호스트의 인증서가 없습니다.',
      'redirect-loop': () => '응답마다 다시 리다이렉트되어 클라이언트가 열 번 만에 중단했습니다.',
    },
  },
}
