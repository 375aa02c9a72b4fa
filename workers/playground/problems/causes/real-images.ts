// The notes on what the real image would do where its stand-in does as the pod expects.
import { defineCause } from './cause.ts'
import { type ContainerName, code, codeList, containerName } from './wording.ts'

export type LoginFault = 'host' | 'user' | 'password' | 'database'

const note = { basis: 'simulation', isNote: true } as const

export const realImageCauses = {
  'image-lifetime': defineCause<{ workload: string; image: string }>({
    basis: 'manifest',
    summary: 'A Job or an init container runs an image that starts a server.',
    title: ({ workload, image }) => ({
      en: `${code(image)} starts a server that never ends, so ${code(workload)} waits for it forever.`,
      ko: `${code(image)} 이미지는 끝나지 않는 서버를 시작하므로 ${code(workload)} 파드는 계속 기다립니다.`,
    }),
    advice: () => ({
      en: 'Give it a command that ends, or run it as an ordinary container of a Deployment.',
      ko: '끝나는 명령을 지정하거나 디플로이먼트의 일반 컨테이너로 실행하세요.',
    }),
  }),
  'required-variable': defineCause<{ image: string; variables: readonly string[] }>({
    ...note,
    summary: 'A stand-in runs without a variable that its real image requires.',
    title: ({ image, variables }) => ({
      en: `The real ${code(image)} exits on its first start without ${codeList(variables)}.`,
      ko: `실제 ${code(image)} 이미지는 ${codeList(variables)} 변수가 없으면 처음 시작할 때 종료됩니다.`,
    }),
    advice: () => ({ en: 'Add what is missing under `env`.', ko: '빠진 변수를 `env` 필드에 추가하세요.' }),
  }),
  'service-link': defineCause<{ image: string; service: string; variable: string }>({
    ...note,
    summary: 'A real image fails on a variable that Kubernetes sets for a Service.',
    title: ({ image, service, variable }) => ({
      en: `The real ${code(image)} fails on ${code(variable)}, which Kubernetes sets to the address of the Service ${code(service)}.`,
      ko: `쿠버네티스가 ${code(service)} 서비스의 주소로 설정하는 ${code(variable)} 변수 때문에 실제 ${code(image)} 이미지는 실패합니다.`,
    }),
    advice: () => ({
      en: 'Rename the Service, or set `enableServiceLinks: false`.',
      ko: '서비스 이름을 바꾸거나 `enableServiceLinks: false` 설정을 쓰세요.',
    }),
  }),
  'other-port': defineCause<{ workload: string; port: number; source: string; real: number }>({
    ...note,
    summary: 'A stand-in listens on the port of a Service or a probe, although `PORT` has another.',
    title: ({ workload, port, source, real }) => ({
      en: `${code(workload)} is called on port ${code(port)}, but with ${code(source)} the real program listens on ${code(real)}.`,
      ko: `${code(workload)} 파드는 ${code(port)} 포트로 호출되지만 ${code(source)} 기준으로 실제 프로그램은 ${code(real)} 포트에서 수신합니다.`,
    }),
    advice: ({ real }) => ({
      en: `Use ${code(real)} in \`targetPort\` and in probes. \`containerPort\` does not change where a program listens.`,
      ko: `\`targetPort\` 필드와 프로브에 ${code(real)} 포트를 쓰세요. \`containerPort\` 값은 프로그램의 수신 포트를 바꾸지 않습니다.`,
    }),
  }),
  'loopback-listener': defineCause<{ workload: string; setting: string }>({
    ...note,
    summary: "A stand-in's command or a variable binds the real program to `127.0.0.1`.",
    title: ({ workload, setting }) => ({
      en: `With ${code(setting)}, the real program of ${code(workload)} listens only on \`127.0.0.1\`, which no Service or probe reaches.`,
      ko: `${code(setting)} 설정에서는 ${code(workload)}의 실제 프로그램이 \`127.0.0.1\` 주소에서만 수신하므로 서비스와 프로브가 닿지 않습니다.`,
    }),
    advice: () => ({ en: 'Make it listen on `0.0.0.0`.', ko: '`0.0.0.0` 주소에서 수신하게 하세요.' }),
  }),
  'same-server-twice': defineCause<{ workload: string; image: string }>({
    ...note,
    summary: 'A pod runs one stand-in twice with the same settings.',
    title: ({ workload, image }) => ({
      en: `Two containers of ${code(workload)} run ${code(image)} with the same settings. A real server wants the same port in both, and the second fails with \`address already in use\`.`,
      ko: `${code(workload)}의 두 컨테이너가 ${code(image)} 이미지를 같은 설정으로 실행합니다. 실제 서버라면 같은 포트를 쓰려 하므로 두 번째가 \`address already in use\` 오류로 실패합니다.`,
    }),
    advice: () => ({
      en: "A pod's containers share their ports, and `containerPort` does not move one. Configure another port, or use two pods.",
      ko: '파드의 컨테이너는 포트를 공유하며 `containerPort` 값은 포트를 바꾸지 않습니다. 다른 포트를 설정하거나 파드를 둘로 나누세요.',
    }),
  }),
  'covered-directory': defineCause<{ container: ContainerName; path: string }>({
    ...note,
    summary: "A volume covers a directory in which a stand-in's real image probably has its program.",
    title: ({ container, path }) => ({
      en: `The volume at ${code(path)} of ${containerName(container).en} hides all that the real image has there, which is often its program.`,
      ko: `${containerName(container).ko}의 ${code(path)} 경로에 마운트한 볼륨이 실제 이미지의 파일을 모두 가립니다. 그곳에는 보통 프로그램이 있습니다.`,
    }),
    advice: () => ({
      en: 'Mount it at a directory of its own, or mount single files with `subPath`.',
      ko: '별도의 디렉터리에 마운트하거나 `subPath` 필드로 파일만 마운트하세요.',
    }),
  }),
  'volume-owner': defineCause<{ image: string; user: number; path: string }>({
    ...note,
    summary: "A stand-in has its data on a `hostPath` that its real image's user may not write to.",
    title: ({ image, user, path }) => ({
      en: `The real ${code(image)} runs as user ${code(user)}, and fails with \`Permission denied\` if the node's ${code(path)} belongs to root, as a new one does.`,
      ko: `실제 ${code(image)} 이미지는 ${code(user)} 사용자로 실행되므로, 새로 만든 디렉터리처럼 노드의 ${code(path)} 경로가 root 소유이면 \`Permission denied\` 오류로 실패합니다.`,
    }),
    advice: () => ({
      en: '`fsGroup` has no effect on a `hostPath`. Change its owner in an init container that runs as root.',
      ko: '`hostPath` 볼륨에는 `fsGroup` 값이 적용되지 않습니다. root로 실행되는 초기화 컨테이너에서 소유자를 바꾸세요.',
    }),
  }),
  'data-at-disk-root': defineCause<{ workload: string; path: string; className: string; isMysql: boolean }>({
    ...note,
    summary: 'PostgreSQL or MySQL 5.7 has its data at the root of a volume, where an ext4 disk has `lost+found`.',
    title: ({ workload, path, className }) => ({
      en: `${code(workload)} would fail on an ext4 disk, as most clouds provide: its data directory ${code(path)} must be empty, and would hold \`lost+found\`. The class ${code(className)} has none here.`,
      ko: `대부분의 클라우드가 제공하는 ext4 디스크에서는 비어 있어야 하는 데이터 디렉터리 ${code(path)}에 \`lost+found\`가 있어 ${code(workload)} 데이터베이스가 시작되지 않습니다. 여기의 ${code(className)} 클래스에는 그 디렉터리가 없습니다.`,
    }),
    advice: ({ path, isMysql }) => {
      const setting = code(isMysql ? '--ignore-db-dir=lost+found' : `PGDATA=${path}/pgdata`)
      return {
        en: `Before it stores data, set ${setting}, or give the mount a \`subPath\`.`,
        ko: `데이터를 저장하기 전에 ${setting} 값을 설정하거나 마운트에 \`subPath\`를 지정하세요.`,
      }
    },
  }),
  'heap-above-limit': defineCause<{ container: ContainerName; limit: string; flag: string }>({
    ...note,
    summary: "A Java heap may grow beyond its container's memory limit.",
    title: ({ container, limit, flag }) => ({
      en: `With ${code(flag)}, the heap of ${containerName(container).en} can outgrow the memory limit of ${code(limit)}.`,
      ko: `${code(flag)} 설정에서는 ${containerName(container).ko}의 힙이 메모리 제한 ${code(limit)} 값보다 커질 수 있습니다.`,
    }),
    advice: () => ({
      en: 'The real container is then `OOMKilled`. Lower `-Xmx`, or raise the limit.',
      ko: '그러면 실제 컨테이너는 `OOMKilled` 상태가 됩니다. `-Xmx` 값을 낮추거나 제한을 높이세요.',
    }),
  }),
  'low-memory-limit': defineCause<{ container: ContainerName; limit: string; source: string; neededMi: number }>({
    ...note,
    summary: 'A container runs within a memory limit that is too low for a real runtime or for its initial Java heap.',
    title: ({ container, limit, source, neededMi }) => ({
      en: `The memory limit of ${code(limit)} is probably too low for ${containerName(container).en} on a real node, where ${code(source)} takes ${neededMi}Mi or more.`,
      ko: `실제 노드에서는 ${code(source)}에 ${neededMi}Mi 이상이 필요하므로 ${containerName(container).ko}의 메모리 제한 ${code(limit)} 값은 너무 낮을 가능성이 큽니다.`,
    }),
    advice: () => ({
      en: 'Raise the limit, or the container fails to start or is `OOMKilled`.',
      ko: '제한을 높이지 않으면 컨테이너가 시작되지 않거나 `OOMKilled` 상태가 됩니다.',
    }),
  }),
  'database-login': defineCause<{
    workload: string
    server: string
    type: LoginFault
    variable: string
    value: string
    isDefault: boolean
  }>({
    ...note,
    summary: "A stand-in's variables name a user, a password or a database that its database does not create.",
    title: ({ workload, server, type, variable, value, isDefault }) => {
      const [db, name] = [code(server), code(value)]
      const { en, ko } = {
        host: { en: `there is no Service ${name}`, ko: `${name} 서비스가 없습니다` },
        user: { en: `${db} creates no user ${name}`, ko: `${db} 서버는 ${name} 사용자를 만들지 않습니다` },
        password: {
          en: `${db} gives that user another password`,
          ko: `${db} 서버는 그 사용자에게 다른 비밀번호를 지정합니다`,
        },
        database: {
          en: `${db} creates no database ${name}`,
          ko: `${db} 서버는 ${name} 데이터베이스를 만들지 않습니다`,
        },
      }[type]
      return {
        en: `The real ${code(workload)} would connect with ${isDefault ? 'the default' : 'the value'} of ${code(variable)}, but ${en}.`,
        ko: `실제 ${code(workload)} 프로그램은 ${code(variable)} 변수의 ${isDefault ? '기본값' : '값'}으로 연결하지만 ${ko}.`,
      }
    },
    advice: ({ type }) =>
      type === 'host'
        ? {
            en: "Set that variable to the name of the database's Service.",
            ko: '그 변수에 데이터베이스 서비스의 이름을 지정하세요.',
          }
        : {
            en: 'Unless something else sets that up, give both sides the same user, password and database. A database reads its variables only while its volume is empty.',
            ko: '따로 만들어 주는 것이 없다면 양쪽에 같은 사용자, 비밀번호, 데이터베이스를 지정하세요. 데이터베이스는 볼륨이 비어 있을 때만 변수를 읽습니다.',
          },
  }),
}
