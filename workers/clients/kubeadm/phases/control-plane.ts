// The `control-plane` phase: static pod manifests. Like cmd/kubeadm/app/phases/controlplane.
import { type KubeadmConfig, kubernetesDirectory, manifestDirectory, type PhaseContext } from './context.ts'
import { staticPod } from './static-pod.ts'

export const controlPlaneComponents = ['apiserver', 'controller-manager', 'scheduler'] as const

export function writeManifest(
  { config, files, print }: PhaseContext,
  component: (typeof controlPlaneComponents)[number],
): void {
  const name = `kube-${component}`
  const { args, ...details } = { apiserver: apiServer, 'controller-manager': controllerManager, scheduler }[component](
    config,
  )
  const image = `registry.k8s.io/${name}:${config.kubernetesVersion}`
  const command = [name, ...args.toSorted()]
  print(`[control-plane] Creating static Pod manifest for "${name}"`)
  files.set(
    `${manifestDirectory}/${name}.yaml`,
    staticPod({ name, image, command, memory: '', probeScheme: 'HTTPS', ...details }),
  )
}

type Details = Omit<Parameters<typeof staticPod>[0], 'name' | 'image' | 'command' | 'memory' | 'probeScheme'> & {
  readonly args: readonly string[]
}

function apiServer(config: KubeadmConfig): Details {
  const pki = config.certificatesDir
  return {
    cpu: '250m',
    probeHost: config.advertiseAddress,
    probePort: config.bindPort,
    probePath: '/livez',
    readinessPath: '/readyz',
    volumes: { 'k8s-certs': pki },
    args: [
      `--advertise-address=${config.advertiseAddress}`,
      '--allow-privileged=true',
      '--authorization-mode=Node,RBAC',
      `--client-ca-file=${pki}/ca.crt`,
      '--enable-admission-plugins=NodeRestriction',
      '--enable-bootstrap-token-auth=true',
      `--etcd-cafile=${pki}/etcd/ca.crt`,
      `--etcd-certfile=${pki}/apiserver-etcd-client.crt`,
      `--etcd-keyfile=${pki}/apiserver-etcd-client.key`,
      `--etcd-servers=${config.externalEtcd.join(',') || 'https://127.0.0.1:2379'}`,
      `--kubelet-client-certificate=${pki}/apiserver-kubelet-client.crt`,
      `--kubelet-client-key=${pki}/apiserver-kubelet-client.key`,
      '--kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname',
      `--proxy-client-cert-file=${pki}/front-proxy-client.crt`,
      `--proxy-client-key-file=${pki}/front-proxy-client.key`,
      '--requestheader-allowed-names=front-proxy-client',
      `--requestheader-client-ca-file=${pki}/front-proxy-ca.crt`,
      '--requestheader-extra-headers-prefix=X-Remote-Extra-',
      '--requestheader-group-headers=X-Remote-Group',
      '--requestheader-username-headers=X-Remote-User',
      `--secure-port=${config.bindPort}`,
      `--service-account-issuer=https://kubernetes.default.svc.${config.dnsDomain}`,
      `--service-account-key-file=${pki}/sa.pub`,
      `--service-account-signing-key-file=${pki}/sa.key`,
      `--service-cluster-ip-range=${config.serviceSubnet}`,
      `--tls-cert-file=${pki}/apiserver.crt`,
      `--tls-private-key-file=${pki}/apiserver.key`,
    ],
  }
}

function controllerManager({
  certificatesDir: pki,
  podSubnet,
  serviceSubnet,
  isCloudExternal,
}: KubeadmConfig): Details {
  const kubeconfig = `${kubernetesDirectory}/controller-manager.conf`
  const networking = [
    '--allocate-node-cidrs=true',
    `--cluster-cidr=${podSubnet}`,
    `--service-cluster-ip-range=${serviceSubnet}`,
  ]
  return {
    cpu: '200m',
    probeHost: '127.0.0.1',
    probePort: 10257,
    probePath: '/healthz',
    volumes: { 'k8s-certs': pki, kubeconfig },
    args: [
      ...clientArgs(kubeconfig),
      ...(podSubnet === '' ? [] : networking),
      ...(isCloudExternal ? ['--cloud-provider=external'] : []),
      `--client-ca-file=${pki}/ca.crt`,
      `--cluster-signing-cert-file=${pki}/ca.crt`,
      `--cluster-signing-key-file=${pki}/ca.key`,
      '--controllers=*,bootstrapsigner,tokencleaner',
      `--requestheader-client-ca-file=${pki}/front-proxy-ca.crt`,
      `--root-ca-file=${pki}/ca.crt`,
      `--service-account-private-key-file=${pki}/sa.key`,
      '--use-service-account-credentials=true',
    ],
  }
}

function scheduler(): Details {
  const kubeconfig = `${kubernetesDirectory}/scheduler.conf`
  return {
    cpu: '100m',
    probeHost: '127.0.0.1',
    probePort: 10259,
    probePath: '/livez',
    readinessPath: '/readyz',
    volumes: { kubeconfig },
    args: clientArgs(kubeconfig),
  }
}

function clientArgs(kubeconfig: string): readonly string[] {
  const paths = ['authentication-', 'authorization-', ''].map((purpose) => `--${purpose}kubeconfig=${kubeconfig}`)
  return [...paths, '--bind-address=127.0.0.1', '--leader-elect=true']
}
