// Components of the control plane that are down, and clients that look for the API server in the wrong place.
import type { Pod } from '../../../apis/core/types.ts'
import type { Sentence } from '../../../contract/problems.ts'
import { code, type Finding, sentence } from '../finding.ts'
import { latestFailures, splitAddress } from '../recent-routes.ts'
import type { Survey } from '../survey.ts'

/** Each needs those before it. */
const components: Readonly<Record<string, Sentence>> = {
  etcd: sentence('This member stores and confirms nothing.', '이 멤버는 아무것도 저장하거나 확정하지 않습니다.'),
  'kube-apiserver': sentence(
    'Nothing can be read or changed through it.',
    '이 API 서버로는 아무것도 읽거나 바꿀 수 없습니다.',
  ),
  'kube-controller-manager': sentence(
    'Without one, no pod is created or replaced, and no status is updated.',
    '컨트롤러 매니저가 없으면 파드가 생성되거나 교체되지 않고 상태도 갱신되지 않습니다.',
  ),
  'kube-scheduler': sentence(
    'Without one, new pods get no node.',
    '스케줄러가 없으면 새 파드에 노드가 배정되지 않습니다.',
  ),
}

/** A component that crashes runs for a while between its exits. */
const recoveryMs = 45_000

export function* controlPlaneProblems(survey: Survey): Iterable<Finding> {
  const { viewState, atMs } = survey.context
  for (const machine of viewState.machines.values()) {
    const report = survey.reportOf(machine.name)
    if (!machine.on || !report || (machine.setup && !machine.setup.member)) continue
    const mirrorPods = Object.keys(components).flatMap(
      (name) => survey.get<Pod>('Pod', 'kube-system', `${name}-${machine.name}`) ?? [],
    )
    for (const [name, advice] of Object.entries(components)) {
      const component = viewState.components.get(`${machine.name}/${name}`)
      if (!component) continue
      const exit = report.exits.find(({ container, pod }) => container === name && pod.startsWith('kube-system/'))
      const isCrashing = exit !== undefined && exit.count > 1 && exit.code !== 0 && atMs - exit.atMs < recoveryMs
      if (component.alive && !isCrashing) continue
      const isStatic = exit !== undefined || report.staticPods !== undefined
      const unscheduled = survey.context
        .list<Pod>('Pod')
        .filter(({ spec, status }) => !spec.nodeName && !status?.conditions)
      const hasFile = report.staticPods?.files.some((file) => file.includes(name)) !== false
      yield {
        cause: 'component-down',
        object: { kind: 'Pod', namespace: 'kube-system', name: `${name}-${machine.name}` },
        title: sentence(
          `${name} is not running on ${code(machine.name)}.`,
          `${code(machine.name)}에서 ${name}이(가) 실행되고 있지 않습니다.`,
        ),
        advice,
        evidence: exit?.log || (hasFile ? '' : `${report.staticPods?.path} has no ${name}.yaml`),
        command: `ssh ${machine.name} sudo ${isStatic ? `crictl ps -a --name ${name}` : `journalctl -u ${name} -n 20`}`,
        pods: [...mirrorPods, ...(name === 'kube-scheduler' ? unscheduled : [])],
      }
      // The others lose their leases and exit without these two.
      if (name === 'etcd' || name === 'kube-apiserver') break
    }
  }
  const refused = wrongServer(survey, 'laptop', 'kubectl')
  if (refused)
    yield {
      cause: 'wrong-server',
      object: { kind: 'File', namespace: '', name: 'kubeconfig' },
      title: sentence(
        `kubectl connects to ${code(refused)}, where no API server listens.`,
        `kubectl이 API 서버가 없는 ${code(refused)}에 접속합니다.`,
      ),
      evidence: `dial tcp ${refused}: connect: connection refused`,
      command: 'kubectl config view --minify',
    }
}

/** The address at which a program's latest connection was refused, if an API server runs on another port of that machine. */
export function wrongServer(survey: Survey, machine: string, program: string): string | undefined {
  const route = survey.routes.find(
    ({ protocol, client }) => protocol === 'kube-api' && client.machine === machine && client.program === program,
  )
  if (!route || latestFailures(route).length === 0) return undefined
  const { ip, port } = splitAddress(route.target)
  const server = [...survey.context.viewState.machines.values()].find(({ address }) => address === ip)
  const sockets = survey.reportOf(server?.name ?? '')?.sockets.filter((socket) => socket.namespace === ip) ?? []
  const isUp = sockets.some((socket) => socket.program === 'kube-apiserver')
  return isUp && sockets.every((socket) => socket.port !== port) ? route.target : undefined
}
