import type { hopSteps as english } from '../en/hop-steps.ts'
import { step } from '../step.ts'
import { josa } from './josa.ts'

const waits = '클라이언트는 응답을 받지 못합니다.'

export const hopSteps: typeof english = {
  'hop-rule': step('규칙 적용', (v) =>
    v['chain'] === 'IPVS'
      ? josa`${v['node']}에서 ${v['address']}는 IPVS 가상 서버입니다.`
      : josa`${v['node']}에서 목적지 ${v['address']}가 ${v['chain']}의 규칙과 일치합니다.`,
  ),
  'hop-dnat': step(
    'DNAT로 목적지 변경',
    (v) =>
      josa`${v['node']}가 목적지 ${v['from']}를 ${v['name'] ? `${v['name']} 파드의 주소 ` : ''}${v['to']}로 바꿉니다.`,
  ),
  'hop-snat': step(
    'SNAT로 출발지 변경',
    (v) => josa`응답이 같은 길로 돌아오도록 ${v['node']}가 출발지 ${v['from']}를 자신의 주소 ${v['to']}로 바꿉니다.`,
  ),
  'hop-route': step('경로 선택', (v) => {
    const route = v['route'] === '0.0.0.0/0' ? '기본' : v['route']
    const next = v['via'] ? ` 다음 홉은 ${v['via']}입니다.` : ''
    return josa`${v['node']}가 ${route} 경로에 따라 ${v['address']}로 가는 패킷을 ${v['device']} 인터페이스로 내보냅니다.${next}`
  }),
  'hop-tunnel': step(
    '터널로 전송',
    (v) =>
      `${v['device']} 인터페이스가 패킷을 ${v['kind'] === 'vxlan' ? 'VXLAN으로' : 'IP-in-IP로'} 캡슐화해 ${v['remote']} 노드로 보냅니다.`,
  ),
  'hop-bridge': step(
    '브리지가 전달',
    (v) => `두 파드가 ${v['node']}의 ${v['device']} 브리지에 연결되어 있어 라우팅이 필요 없습니다.`,
  ),
  'hop-policy-allow': step(
    '네트워크폴리시가 허용',
    (v) =>
      `${v['policy']} 네트워크폴리시의 규칙이 ${v['pod']} 파드${v['direction'] === 'Ingress' ? '로 들어오는' : '에서 나가는'} 이 연결을 허용합니다.`,
  ),

  'hop-policy-deny': step(
    '네트워크폴리시가 차단',
    (v) =>
      `${v['policy']} 네트워크폴리시가 ${v['pod']} 파드를 선택하지만, 이 포트에서 ${v['direction'] === 'Ingress' ? josa`출발지 ${v['source']}를 허용하는 수신` : josa`목적지 ${v['address']}를 허용하는 송신`} 규칙이 없습니다. ${waits}`,
  ),
  'hop-rule-drop': step('규칙이 패킷 폐기', (v) => `${v['node']}의 ${v['chain']} 체인이 패킷을 버립니다. ${waits}`),
  'hop-rule-reject': step(
    '규칙이 연결 거부',
    (v) => `${v['node']}의 ${v['chain']}에서 패킷을 거부해 클라이언트가 즉시 실패합니다.`,
  ),
  'hop-no-route': step(
    '경로 없음',
    (v) => josa`${v['node']}에 ${v['address']}로 가는 경로가 없습니다. ip route로 확인하세요.`,
  ),
  'hop-no-host': step(
    '주소를 가진 호스트 없음',
    (v) => josa`${v['node']}에 ${v['address']}로 가는 경로는 있지만, 그 주소를 가진 파드나 머신이 없습니다.`,
  ),
  'hop-unknown-address': step(
    '도달할 수 없는 주소',
    (v) =>
      josa`${v['node']}에는 ${v['address']}를 변환하는 규칙도, 그 주소에 닿는 경로도 없습니다. 클러스터 IP에는 해당 포트의 kube-proxy 규칙이, 파드 IP에는 네트워크 플러그인의 경로가 필요합니다.`,
  ),
  'hop-link-down': step(
    '인터페이스 꺼짐',
    (v) => `${v['node']}의 ${v['device']} 인터페이스가 꺼져 있거나 없습니다. ${waits}`,
  ),
  'hop-forwarding-off': step(
    '포워딩 꺼짐',
    (v) => josa`${v['node']}가 패킷을 ${v['address']}로 전달해야 하지만 net.ipv4.ip_forward가 0입니다. ${waits}`,
  ),
  'hop-routing-loop': step('라우팅 루프', (v) => josa`머신들이 ${v['address']}로 가는 패킷을 서로에게 계속 넘깁니다.`),
  'hop-no-listener': step(
    '포트에서 대기하는 프로세스 없음',
    (v) =>
      `${v['name'] ? `${v['name']} 파드에 ` : ''}${v['address']}(${String(v['transport']).toUpperCase()})에서 대기하는 프로세스가 없어 연결이 거부됩니다. 포트나 서비스의 targetPort를 확인하세요.`,
  ),
  'hop-other-address': step(
    '서버가 다른 주소에서 대기',
    (v) =>
      josa`서버가 ${v['bind']}에 바인딩되어 있어 ${v['address']}로 오는 연결을 거부합니다. 0.0.0.0에 바인딩하세요.`,
  ),
  'hop-reply-bridged': step(
    '응답이 iptables를 우회',
    (v) =>
      `두 파드가 ${v['node']}의 같은 브리지에 있습니다. br_netfilter가 없으면 응답이 서비스 주소가 아닌 파드 주소를 단 채 전달되므로 클라이언트가 버립니다.`,
  ),
  'hop-reply-dropped': step(
    '규칙이 응답 폐기',
    (v) =>
      `요청은 도착하지만 ${v['node']}의 ${v['chain']} 체인이 응답을 버립니다. 이미 맺어진 연결을 허용하는 규칙이 필요합니다.`,
  ),
  'hop-no-return-route': step(
    '응답이 돌아갈 수 없음',
    (v) =>
      josa`요청은 ${v['node']}에 도착하지만 ${v['source']}로 가는 응답이 왔던 길로 돌아가지 못합니다. 경로나 마스커레이드 규칙이 빠져 있습니다.`,
  ),
}
