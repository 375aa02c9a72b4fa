// What works here, but may not on a real cluster: the simulation cannot tell, or follows an older release that tutorials use.
// Each note says what would happen there, and how to avoid it. A failure that is certain is simulated, and has no note.
import { retirementOf } from '#workers/apimachinery/retired-software.ts'
import { defineCause } from './cause.ts'
import { code } from './wording.ts'

export const noteCauses = {
  'assumed-call-fails': defineCause<{ workload: string; service: string; source: string }>({
    summary: "A call that a stand-in is assumed to make has failed, and so have the user's requests to that stand-in.",
    basis: 'simulation',
    isNote: true,
    title: ({ workload, service, source }) => ({
      en: `Requests to ${code(workload)} may fail, because its call to ${code(service)} fails. That call is assumed from ${code(source)}.`,
      ko: `${code(workload)}의 ${code(service)} 호출이 실패하여 요청이 실패할 수 있습니다. 이 호출은 ${code(source)}에서 추정한 것입니다.`,
    }),
    advice: ({ service }) => ({
      en: `If it does not call ${code(service)}, annotate its Service with ${code(`wheelhouse/calls=-${service}`)}.`,
      ko: `실제로는 호출하지 않는다면 호출하는 쪽 서비스에 ${code(`wheelhouse/calls=-${service}`)} 어노테이션을 붙이세요.`,
    }),
  }),
  'retired-software': defineCause<{ subject: string }>({
    summary: 'An image or a chart has been retired or withdrawn by its makers.',
    basis: 'simulation',
    isNote: true,
    title: ({ subject }) => {
      const { name, since, archive, isWithdrawn } = retirementOf(subject) ?? {}
      const shown = code(subject.replace(/^https?:.*\//, ''))
      if (isWithdrawn)
        return {
          en: `${shown} works here, but it was withdrawn in ${since}. A real cluster cannot pull it.`,
          ko: `${shown}: 여기서는 동작하지만 ${since}에 삭제된 이미지입니다. 실제 클러스터는 가져올 수 없습니다.`,
        }
      return archive
        ? {
            en: `${shown} works here, but ${name} withdrew its versioned images in ${since}. A real cluster can pull only \`latest\`.`,
            ko: `${shown}: 여기서는 동작하지만 ${name}의 버전별 이미지는 ${since}에 삭제되었습니다. 실제 클러스터는 \`latest\` 태그만 가져올 수 있습니다.`,
          }
        : {
            en: `${name} was retired in ${since}. It still runs, but gets no security fixes.`,
            ko: `${name} 프로젝트는 ${since}에 지원이 종료되었습니다. 계속 실행되지만 보안 수정은 제공되지 않습니다.`,
          }
    },
    advice: ({ subject }) => {
      const { archive, successor } = retirementOf(subject) ?? {}
      return archive
        ? {
            en: `Use a maintained image or chart. The old tags are in ${code(archive)}, without updates.`,
            ko: `유지 보수되는 이미지나 차트를 쓰세요. 이전 태그는 ${code(archive)} 저장소에 있으며 업데이트되지 않습니다.`,
          }
        : {
            en: `For a new cluster, choose a maintained alternative, such as ${successor}.`,
            ko: `새 클러스터에는 ${successor} 등 유지 보수되는 대안을 고르세요.`,
          }
    },
  }),
  'partial-name-lookup': defineCause<{ subject: string }>({
    summary: "BusyBox's `nslookup` has found a name with a dot through a search domain.",
    basis: 'simulation',
    isNote: true,
    title: ({ subject }) => ({
      en: `${code(`nslookup ${subject}`)} works here, but after BusyBox 1.28 it adds no search domain to a name with a dot, and fails.`,
      ko: `${code(`nslookup ${subject}`)} 명령은 여기서는 동작하지만 BusyBox 1.29부터는 점이 있는 이름에 검색 도메인을 붙이지 않아 실패합니다.`,
    }),
    advice: () => ({
      en: 'Give the full name, or use `busybox:1.28`.',
      ko: '전체 이름을 적거나 `busybox:1.28` 이미지를 쓰세요.',
    }),
  }),
  'search-domain-lookup': defineCause<{ subject: string }>({
    summary: "BusyBox's `nslookup` has found a short name, and has failed because other search domains lack it.",
    basis: 'manifest',
    isWarning: true,
    title: ({ subject }) => ({
      en: `${code(`nslookup ${subject}`)} finds the name but exits with 1, because after BusyBox 1.28 it asks in every search domain.`,
      ko: `BusyBox 1.29부터는 모든 검색 도메인에 질의하므로 ${code(`nslookup ${subject}`)} 명령은 이름을 찾고도 종료 코드 1로 끝납니다.`,
    }),
    advice: () => ({
      en: 'Give the full name, or use `busybox:1.28`.',
      ko: '전체 이름을 적거나 `busybox:1.28` 이미지를 쓰세요.',
    }),
  }),
  'optional-host': defineCause<{ workload: string; variable: string; host: string }>({
    summary: "One Service is absent among four or more that a stand-in's variables name.",
    basis: 'simulation',
    isNote: true,
    title: ({ workload, variable, host }) => ({
      en: `${code(variable)} of ${code(workload)} names ${code(host)}, and there is no such Service.`,
      ko: `${code(workload)}의 ${code(variable)} 변수가 가리키는 ${code(host)} 서비스가 없습니다.`,
    }),
    advice: () => ({
      en: 'Its other Services exist. Check whether the real program works without this one.',
      ko: '다른 서비스는 모두 있습니다. 실제 프로그램이 이 서비스 없이 동작하는지 확인하세요.',
    }),
  }),
  'minikube-network-policy': defineCause<{ policy: string }>({
    summary: 'A NetworkPolicy has no effect on a minikube that was started without a plugin for it.',
    basis: 'cluster',
    isWarning: true,
    title: ({ policy }) => ({
      en: `The NetworkPolicy ${code(policy)} has no effect, because the default network of minikube ignores it.`,
      ko: `minikube의 기본 네트워크는 ${code(policy)} 네트워크 폴리시를 무시하므로 아무 효과가 없습니다.`,
    }),
    advice: () => ({
      en: 'Create the cluster with `minikube start --cni=calico`.',
      ko: '`minikube start --cni=calico` 명령으로 클러스터를 만드세요.',
    }),
  }),
  'assumed-non-root': defineCause<{ image: string }>({
    summary: 'A container passes `runAsNonRoot`, although the user of its image is unknown.',
    basis: 'simulation',
    isNote: true,
    title: ({ image }) => ({
      en: `Here, ${code(image)} passes \`runAsNonRoot\`. The real image starts only if its user is a number other than 0.`,
      ko: `여기서는 ${code(image)} 이미지가 \`runAsNonRoot\` 검사를 통과합니다. 실제 이미지는 사용자가 0이 아닌 숫자일 때만 시작됩니다.`,
    }),
    advice: () => ({
      en: "Check the image's `USER`, or set `runAsUser`.",
      ko: '이미지의 `USER` 값을 확인하거나 `runAsUser` 값을 지정하세요.',
    }),
  }),
  'unchecked-privileges': defineCause<{ workload: string; user: string }>({
    summary: 'A database account has used data unchecked, because its privileges are not known.',
    basis: 'simulation',
    isNote: true,
    title: ({ workload, user }) => ({
      en: `${code(workload)} lets ${code(user)} use all data, because the simulation has not read all that sets its privileges.`,
      ko: `권한을 정하는 설정을 모두 읽지는 못했으므로 ${code(workload)} 데이터베이스에서 ${code(user)} 계정이 모든 데이터를 쓸 수 있습니다.`,
    }),
    advice: () => ({
      en: 'A real server allows only what the account owns or was granted.',
      ko: '실제 서버는 계정이 소유하거나 권한을 받은 대상만 허용합니다.',
    }),
  }),
  'unchecked-login': defineCause<{ workload: string }>({
    summary: 'A database accepts logins that `pg_hba.conf` or a skipped statement would decide.',
    basis: 'simulation',
    isNote: true,
    title: ({ workload }) => ({
      en: `${code(workload)} may accept logins that a real server rejects.`,
      ko: `${code(workload)} 데이터베이스가 실제 서버라면 거부할 로그인을 허용할 수 있습니다.`,
    }),
    advice: () => ({
      en: 'Its log names the check that has no effect here. Test those logins on a real server.',
      ko: '여기서 적용되지 않는 검사는 로그에 나옵니다. 해당 로그인은 실제 서버에서 확인하세요.',
    }),
  }),
  'ignored-init-error': defineCause<{ workload: string; error: string }>({
    summary: 'A database has started despite an error in an init script, which may follow from a skipped statement.',
    basis: 'simulation',
    isNote: true,
    title: ({ workload, error }) => ({
      en: `An init script of ${code(workload)} failed with ${code(error)}. It keeps running here, because an earlier statement was skipped. A real container exits on an error.`,
      ko: `${code(workload)} 데이터베이스의 초기화 스크립트가 ${code(error)} 오류로 실패했습니다. 앞선 문을 건너뛰었으므로 여기서는 계속 실행되지만 실제 컨테이너는 오류가 나면 종료됩니다.`,
    }),
    advice: () => ({
      en: 'Correct the script, and start again with an empty data directory.',
      ko: '스크립트를 고친 뒤 빈 데이터 디렉터리로 다시 시작하세요.',
    }),
  }),
  'incomplete-init': defineCause<{ workload: string; script: string }>({
    summary: 'A database has restarted after an init script failed, and does not run its scripts again.',
    basis: 'manifest',
    isWarning: true,
    title: ({ workload, script }) => ({
      en: `${code(script)} failed at the first start of ${code(workload)}. As on a real cluster, it has restarted without the rest of its init scripts.`,
      ko: `${code(workload)} 데이터베이스의 첫 시작에서 ${code(script)} 스크립트가 실패했습니다. 실제 클러스터에서처럼 나머지 초기화 스크립트 없이 재시작되었습니다.`,
    }),
    advice: () => ({
      en: 'Correct the script, and start again with an empty data directory. `kubectl logs --previous` shows the error.',
      ko: '스크립트를 고친 뒤 빈 데이터 디렉터리로 다시 시작하세요. 오류는 `kubectl logs --previous` 명령으로 볼 수 있습니다.',
    }),
  }),
  'skipped-init-statement': defineCause<{ workload: string; statement: string }>({
    summary: 'A statement of an init script was skipped, and may be invalid.',
    basis: 'simulation',
    isNote: true,
    title: ({ workload, statement }) => ({
      en: `${code(workload)} skipped ${code(statement)} in an init script. If that statement is invalid, a real container exits.`,
      ko: `${code(workload)} 데이터베이스가 초기화 스크립트의 ${code(statement)} 문을 건너뛰었습니다. 잘못된 문이라면 실제 컨테이너는 종료됩니다.`,
    }),
    advice: () => ({
      en: 'Its log lists what was skipped. Test the script on a real server.',
      ko: '건너뛴 문은 로그에 나옵니다. 스크립트를 실제 서버에서 확인하세요.',
    }),
  }),
  'removed-helm-flag': defineCause<{ subject: string }>({
    summary: 'A command used a flag that Helm 4 has removed.',
    basis: 'simulation',
    isNote: true,
    title: ({ subject }) => ({
      en: `${code(subject)} worked here, but Helm 4 rejects that flag.`,
      ko: `${code(subject)} 명령은 여기서는 동작했지만 Helm 4는 이 플래그를 거부합니다.`,
    }),
    advice: () => ({
      en: 'Leave it out: releases in every state are listed by default.',
      ko: '기본적으로 모든 상태의 릴리스가 나오므로 플래그를 빼세요.',
    }),
  }),
  'unchecked-schema': defineCause<{ subject: string }>({
    summary: "A chart's schema has a keyword that is not checked.",
    basis: 'simulation',
    isNote: true,
    title: ({ subject }) => ({
      en: `${code(subject)} in \`values.schema.json\` was not checked, so the real Helm may reject these values.`,
      ko: `\`values.schema.json\` 파일의 ${code(subject)} 키워드는 검사하지 않았으므로 실제 Helm은 이 값을 거부할 수 있습니다.`,
    }),
    advice: () => ({
      en: 'Run the real `helm lint` with the same values.',
      ko: '같은 값으로 실제 `helm lint` 명령을 실행하세요.',
    }),
  }),
  'unchecked-pull-credentials': defineCause<{ image: string; secret: string }>({
    summary: 'A stand-in was pulled although its pull Secret cannot work, or from ECR or ACR without one.',
    basis: 'simulation',
    isNote: true,
    title: ({ image, secret }) => ({
      en: secret
        ? `The pull Secret ${code(secret)} is missing or has no login for ${code(image)}. If that image is private, a real cluster cannot pull it.`
        : `${code(image)} is in a private registry. A real minikube or kind cannot pull it without a pull Secret.`,
      ko: secret
        ? `${code(secret)} 시크릿이 없거나 ${code(image)} 이미지의 로그인 정보가 들어 있지 않습니다. 비공개 이미지라면 실제 클러스터는 가져올 수 없습니다.`
        : `${code(image)} 이미지는 비공개 레지스트리에 있습니다. 실제 minikube나 kind는 인증용 시크릿 없이 가져올 수 없습니다.`,
    }),
    advice: () => ({
      en: "Run `kubectl create secret docker-registry` in the pod's namespace, with the image's registry as `--docker-server`, and list it in `imagePullSecrets`.",
      ko: '파드의 네임스페이스에서 `--docker-server` 값을 이미지의 레지스트리로 하여 `kubectl create secret docker-registry` 명령을 실행하고, 그 시크릿을 `imagePullSecrets`에 지정하세요.',
    }),
  }),
  'unchecked-ca-bundle': defineCause<{ webhook: string }>({
    summary: "A webhook's `caBundle` cannot verify its server, which is a stand-in or an add-on.",
    basis: 'manifest',
    title: ({ webhook }) => ({
      en: `A real API server cannot call the webhook ${code(webhook)}, because its \`caBundle\` does not verify the server. The server shows no certificate here.`,
      ko: `\`caBundle\` 값으로 서버를 검증할 수 없어 실제 API 서버는 ${code(webhook)} 웹훅을 호출하지 못합니다. 여기서는 서버가 인증서를 제시하지 않습니다.`,
    }),
    advice: () => ({
      en: 'Set `caBundle` to the base64 of the CA that signed the serving certificate, which must name `SERVICE.NAMESPACE.svc`.',
      ko: '`caBundle`에 서버 인증서를 서명한 CA를 base64로 지정하세요. 서버 인증서에는 `SERVICE.NAMESPACE.svc` 이름이 있어야 합니다.',
    }),
  }),
  'cgroup-driver-mismatch': defineCause<{ node: string; kubelet: string; runtime: string }>({
    summary: 'Pods run although the kubelet and containerd have different cgroup drivers.',
    basis: 'simulation',
    isNote: true,
    title: ({ node, kubelet, runtime }) => ({
      en: `On ${code(node)}, the kubelet uses the cgroup driver ${code(kubelet)} and containerd uses ${code(runtime)}. On a real node, pods keep restarting or do not start.`,
      ko: `${code(node)} 노드에서 kubelet은 ${code(kubelet)}, containerd는 ${code(runtime)} cgroup 드라이버를 사용합니다. 실제 노드에서는 파드가 계속 재시작되거나 시작되지 않습니다.`,
    }),
    advice: () => ({
      en: 'Set `SystemdCgroup = true` in `/etc/containerd/config.toml` and `cgroupDriver: systemd` for the kubelet. Then restart the machine.',
      ko: '`/etc/containerd/config.toml` 파일에 `SystemdCgroup = true`, kubelet에 `cgroupDriver: systemd` 값을 지정한 뒤 머신을 재시작하세요.',
    }),
  }),
  'assumed-chart-version': defineCause<{ subject: string }>({
    summary: 'A chart was served in a version that the simulated repository does not list.',
    basis: 'simulation',
    isNote: true,
    title: ({ subject }) => ({
      en: `The chart ${code(subject)} was served here, but the real repository may not have that version.`,
      ko: `여기서는 ${code(subject)} 차트가 제공되었지만 실제 저장소에는 이 버전이 없을 수 있습니다.`,
    }),
    advice: () => ({
      en: 'Look it up with the real `helm search repo --versions`.',
      ko: '실제 `helm search repo --versions` 명령으로 확인하세요.',
    }),
  }),
}
