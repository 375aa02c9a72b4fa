// The least that it takes to meet each cause. The type requires one for every row of the table.
import { metricsStandIn } from '../../stand-ins.ts'
import type { CauseName } from '../table.ts'
import {
  claim,
  deployment,
  loop,
  manifest,
  nginx,
  pod,
  type Reproduction,
  service,
  shell,
  standIn,
  usesClaim,
  volume,
  webhook,
} from './reproduce.ts'

const rbac = 'rbac.authorization.k8s.io/v1'
const networking = 'networking.k8s.io/v1'
const gatewayApi = 'gateway.networking.k8s.io/v1'

const web = pod('web', nginx)
const settings = manifest('v1', 'ConfigMap', 'settings', 'data: {level: info}')
const autoscaled = [
  deployment('web', nginx),
  manifest(
    'autoscaling/v2',
    'HorizontalPodAutoscaler',
    'web',
    'spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}',
  ),
]
const calls = (url: string, spec = ''): string => pod('client', loop(`wget -T 1 -qO /dev/null ${url}`), spec)
const quota = (hard: string): string => manifest('v1', 'ResourceQuota', 'budget', `spec: {hard: {${hard}}}`)
const policy = (spec: string): string => manifest(networking, 'NetworkPolicy', 'deny', `spec: {${spec}}`)
const failingProbe = (type: string): string =>
  pod('web', `${nginx}, ${type}Probe: {exec: {command: ["false"]}, periodSeconds: 5, failureThreshold: 1}`)
const gateway = (className: string): string =>
  manifest(
    gatewayApi,
    'Gateway',
    'edge',
    `spec: {gatewayClassName: ${className}, listeners: [{name: http, port: 80, protocol: HTTP}]}`,
  )
const route = (spec: string): string => manifest(gatewayApi, 'HTTPRoute', 'web', `spec: {${spec}}`)
const mongoWith = (password: string): string =>
  `image: mongo:7, volumeMounts: [{name: a, mountPath: /data/db}], env: [{name: MONGO_INITDB_ROOT_USERNAME, value: root}, {name: MONGO_INITDB_ROOT_PASSWORD, value: ${password}}]`
const postgres = (tag: number): string => `image: postgres:${tag}, env: [{name: POSTGRES_PASSWORD, value: a}]`
const dataMount = 'volumeMounts: [{name: a, mountPath: /var/lib/postgresql/data}]'
const emptyVolume = 'volumes: [{name: a, emptyDir: {}}]'
const initScript = (file: string, text: string, keepsData = false): Reproduction => ({
  documents: [
    manifest('v1', 'ConfigMap', 'init', `data: {${file}: ${JSON.stringify(text)}}`),
    pod(
      'db',
      `${postgres(17)}, volumeMounts: [{name: a, mountPath: /docker-entrypoint-initdb.d}, {name: b, mountPath: ${keepsData ? '/var/lib/postgresql/data' : '/mnt'}}]`,
      'volumes: [{name: a, configMap: {name: init}}, {name: b, emptyDir: {}}]',
    ),
  ],
})
const mounting = (container: string, path: string, source: string): string =>
  pod('web', `${container}, volumeMounts: [{name: a, mountPath: ${path}}]`, `volumes: [{name: a, ${source}}]`)
const job = (containers: string): string =>
  manifest(
    'batch/v1',
    'Job',
    'once',
    `spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, ${containers}}]}}}`,
  )
const binding = (subject: string): string =>
  manifest(rbac, 'RoleBinding', 'reader', `roleRef: {kind: Role, name: reader}\nsubjects: [{${subject}}]`)
const acrossNodes = [pod('web', nginx, 'nodeName: worker-1'), service('web'), calls('web', 'nodeName: worker-2')]

/** Run once, in the cluster that the reproductions share. */
export const addOns = `${metricsStandIn()}
kubectl create -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.4.1/standard-install.yaml
helm install ngf oci://ghcr.io/nginx/charts/nginx-gateway-fabric --set nginx.service.type=NodePort --wait`

export const reproductions: Readonly<Record<CauseName, Reproduction>> = {
  unreadable: { documents: [manifest('v1', 'ConfigMap', 'a', 'data:\n  a: b\n   c: d')] },
  'missing-separator': { documents: [`${web}\n${service('web')}`] },
  'duplicate-object': {
    documents: [deployment('web', nginx), deployment('web', nginx).replaceAll('app: web', 'app: api')],
  },
  rejected: { documents: [pod('web', nginx, 'hostnetwork: true')] },
  kustomization: { documents: ['apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization'] },
  'applied-too-early': {
    documents: [manifest('v1', 'ConfigMap', 'a, namespace: later'), manifest('v1', 'Namespace', 'later')],
  },
  'api-version': { documents: [manifest('extensions/v1beta1', 'Ingress', 'web')] },
  'unknown-kind': { documents: [manifest('apps/v1', 'Deploymnet', 'web')] },
  'missing-definition': { documents: [manifest('example.com/v1', 'Widget', 'web')] },

  'missing-object': { documents: [pod('web', `${nginx}, envFrom: [{secretRef: {name: absent}}]`)] },
  'missing-key': {
    documents: [
      settings,
      pod('web', `${nginx}, env: [{name: A, valueFrom: {configMapKeyRef: {name: settings, key: a}}}]`),
    ],
  },
  'trailing-newline': {
    documents: [
      manifest('v1', 'Secret', 'db', 'data: {A: YQo=}'),
      pod('web', `${nginx}, envFrom: [{secretRef: {name: db}}]`),
    ],
  },
  'unexpanded-variable': { documents: [pod('web', `${nginx}, env: [{name: A, value: $(B)}, {name: B, value: b}]`)] },
  'unmatched-selector': { documents: [web, policy('podSelector: {matchLabels: {app: api}}')] },

  'quota-needs-resources': { documents: [quota('requests.cpu: 1'), deployment('web', nginx)] },
  'quota-exceeded': { documents: [quota('pods: 0'), deployment('web', nginx)] },
  'pod-security': {
    script:
      'kubectl label namespace $NS pod-security.kubernetes.io/enforce=restricted; kubectl create deployment web --image=nginx -n $NS',
  },
  'webhook-unreachable': {
    documents: [
      manifest(
        'admissionregistration.k8s.io/v1',
        'ValidatingWebhookConfiguration',
        'gone',
        `webhooks:
  - name: gone.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    objectSelector: {matchLabels: {app: guarded}}
    clientConfig: {service: {name: gone, namespace: default}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]`,
      ),
    ],
    script: 'sleep 1; kubectl create deployment guarded --image=nginx -n $NS',
  },
  'pods-rejected': {
    documents: [
      manifest('v1', 'LimitRange', 'small', 'spec: {limits: [{type: Container, max: {cpu: 10m}}]}'),
      deployment('web', `${nginx}, resources: {limits: {cpu: 20m}}`),
    ],
  },
  'api-group': {
    documents: [manifest(rbac, 'Role', 'reader', 'rules: [{apiGroups: [""], resources: [deployments], verbs: [get]}]')],
  },
  forbidden: { documents: [pod('client', loop('kubectl get pods').replace('busybox', 'bitnami/kubectl'))] },

  'insufficient-resources': { documents: [pod('web', `${nginx}, resources: {requests: {cpu: 32}}`)] },
  'node-selector': { documents: [pod('web', nginx, 'nodeSelector: {pool: batch}')] },
  'placement-rule': {
    documents: [
      pod(
        'web',
        nginx,
        'topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule}]',
      ),
    ],
  },
  taint: {
    aloneSeconds: 10,
    script: 'kubectl taint node worker-1 worker-2 a=b:NoSchedule; kubectl run web --image=nginx',
  },
  cordoned: { aloneSeconds: 10, script: 'kubectl cordon worker-1 worker-2; kubectl run web --image=nginx' },
  'no-scheduler': { documents: [pod('web', nginx, 'schedulerName: other')] },
  unschedulable: {
    documents: [pod('web', `${nginx}, resources: {requests: {cpu: 32}}`, 'nodeSelector: {a: b, c: d}')],
  },

  'no-volume': { documents: [claim('data', 'storageClassName: ""')] },
  'default-class': {
    aloneSeconds: 10,
    documents: [volume('own').replace('storageClassName: own, ', ''), claim('data'), usesClaim('web', 'data')],
  },
  'scheduler-bypassed': {
    documents: [
      claim('data'),
      pod(
        'web',
        `${nginx}, volumeMounts: [{name: a, mountPath: /data}]`,
        'nodeName: worker-1\n  volumes: [{name: a, persistentVolumeClaim: {claimName: data}}]',
      ),
    ],
  },
  'lost-volume': {
    documents: [volume('lost'), claim('data', 'storageClassName: lost')],
    script: `sleep 2; kubectl delete pv lost --wait=false; kubectl patch pv lost -p '{"metadata":{"finalizers":null}}'`,
  },
  'provisioning-failed': { documents: [claim('data').replace('Once', 'Many'), usesClaim('web', 'data')] },
  'no-provisioner': {
    documents: [
      manifest('storage.k8s.io/v1', 'StorageClass', 'fast', 'provisioner: example.com/disk'),
      claim('data', 'storageClassName: fast'),
    ],
  },
  'shared-claim': { documents: [claim('data'), usesClaim('one', 'data'), usesClaim('two', 'data')] },
  'locked-data': {
    documents: ['one', 'two'].map((name) =>
      pod(
        name,
        'image: mongo:7, volumeMounts: [{name: a, mountPath: /data/db}]',
        'nodeName: worker-1\n  volumes: [{name: a, hostPath: {path: /mongo}}]',
      ),
    ),
  },
  'password-newline': {
    documents: [pod('db', 'image: "mysql:8.4", env: [{name: MYSQL_ROOT_PASSWORD, value: "a\\n"}]')],
  },
  'old-password': {
    documents: [
      pod(
        'db',
        `${mongoWith('new')}, readinessProbe: {exec: {command: [mongosh, -u, root, -p, new, --eval, "1"]}}`,
        `initContainers: [{name: first, ${mongoWith('old')}, command: [sh, -c, "docker-entrypoint.sh mongod & sleep 3"]}]\n  volumes: [{name: a, emptyDir: {}}]`,
      ),
    ],
  },
  'data-not-on-volume': {
    documents: [
      claim('data'),
      pod(
        'db',
        'image: mongo:7, volumeMounts: [{name: a, mountPath: /db}]',
        'volumes: [{name: a, persistentVolumeClaim: {claimName: data}}]',
      ),
    ],
  },
  'unmounted-claim': {
    documents: [claim('data'), pod('web', nginx, 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]')],
  },

  'invalid-image': { documents: [pod('web', 'image: NGINX')] },
  'image-not-present': { documents: [pod('web', 'image: httpd, imagePullPolicy: Never')] },
  'image-pull': { documents: [pod('web', 'image: nginx:none')] },
  'container-config': { documents: [pod('web', nginx, 'securityContext: {runAsNonRoot: true}')] },
  'set-up-failed': {
    documents: [
      pod(
        'web',
        `${nginx}, volumeMounts: [{name: a, mountPath: /a}]`,
        'volumes: [{name: a, hostPath: {path: /absent, type: Directory}}]',
      ),
    ],
  },
  'start-error': { documents: [pod('web', `${nginx}, command: [/absent]`)] },
  'hidden-file': {
    documents: [
      settings,
      pod(
        'web',
        `${nginx}, volumeMounts: [{name: a, mountPath: /etc/nginx}]`,
        'volumes: [{name: a, configMap: {name: settings}}]',
      ),
    ],
  },
  'crash-loop': { documents: [pod('web', shell('exit 1'))] },
  exits: { documents: [pod('web', shell('true'))] },
  'out-of-memory': { documents: [pod('web', `${nginx}, resources: {limits: {memory: 128m}}`)] },
  'post-start-hook': { documents: [pod('web', `${nginx}, lifecycle: {postStart: {exec: {command: ["false"]}}}`)] },
  'stuck-init': { documents: [pod('web', nginx, `initContainers: [{name: wait, ${shell('sleep 9999')}}]`)] },
  'port-conflict': { documents: [pod('web', `${standIn}}, {name: second, ${standIn}`)] },
  'probe-command': { documents: [pod('web', `${nginx}, livenessProbe: {exec: {command: [nginx -t]}}`)] },
  'hook-timeout': {
    documents: [web],
    script: 'kubectl annotate pod web helm.sh/hook=pre-install',
    aloneSeconds: 610,
  },
  'backup-not-simulated': {
    documents: [
      manifest(
        'batch/v1',
        'Job',
        'backup',
        'spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: "postgres:17", command: [pg_basebackup]}]}}}',
      ),
    ],
  },
  'job-failed': {
    documents: [
      manifest(
        'batch/v1',
        'Job',
        'once',
        `spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never, containers: [{name: a, ${shell('exit 1')}}]}}}`,
      ),
    ],
  },
  'pod-failed': { documents: [pod('web', shell('exit 1'), 'restartPolicy: Never')] },
  'pod-ended': { documents: [pod('web', nginx, 'activeDeadlineSeconds: 5')] },

  'probe-port': { documents: [pod('web', `${nginx}, readinessProbe: {httpGet: {port: 81}}`)] },
  'probe-path': { documents: [pod('web', `${nginx}, readinessProbe: {httpGet: {port: 80, path: /absent}}`)] },
  'readiness-probe': { documents: [failingProbe('readiness')] },
  'kubelet-certificate': {
    script:
      'kubectl apply -f https://github.com/kubernetes-sigs/metrics-server/releases/latest/download/components.yaml',
    aloneSeconds: 75,
  },
  'liveness-probe': { documents: [failingProbe('liveness')] },
  'startup-probe': { documents: [failingProbe('startup')] },

  selector: { documents: [web, service('wbe')] },
  'wrong-workload': {
    documents: [web, service('web'), pod('api', standIn), service('api').replace('app: api', 'app: web')],
  },
  'stray-endpoint': {
    documents: [web, service('web'), pod('debug', shell('sleep 9999')).replace('app: debug', 'app: web')],
  },
  'port-name': { documents: [web, service('web', 'port: 80, targetPort: http')] },
  'target-port': { documents: [web, service('web', 'port: 81')] },
  'port-protocol': { documents: [pod('web', standIn), service('web', 'port: 80, protocol: UDP')] },
  'governing-service': {
    documents: [`${deployment('web', nginx).replace('Deployment', 'StatefulSet')}\n  serviceName: absent`],
  },
  'no-load-balancer': { documents: [web, `${service('web')}\n  type: LoadBalancer`] },
  'no-address': {
    aloneSeconds: 65,
    topology: 'cloud',
    documents: [web, `${service('web')}\n  type: LoadBalancer\n  loadBalancerClass: example.com/other`],
  },
  'no-ingress-controller': {
    documents: [
      manifest(networking, 'Ingress', 'web', 'spec: {ingressClassName: alb, rules: [{host: a.example.com}]}'),
    ],
  },
  'backend-port': { documents: [web, service('web'), route('rules: [{backendRefs: [{name: web, port: 81}]}]')] },
  'gateway-not-programmed': {
    documents: [
      manifest(gatewayApi, 'GatewayClass', 'other', 'spec: {controllerName: example.com/other}'),
      gateway('other'),
    ],
  },
  'route-rejected': { documents: [gateway('nginx'), route('parentRefs: [{name: edge, sectionName: https}]')] },

  'service-port': { documents: [web, service('web'), calls('web:81')] },
  'localhost-address': { documents: [pod('web', `${standIn}, env: [{name: DB_HOST, value: localhost}]`)] },
  'unmatched-host': { documents: [pod('web', `${standIn}, env: [{name: TRACING_HOST, value: jaeger}]`)] },
  'unknown-host': { documents: [calls('db.corp.internal')] },
  'dns-policy': { documents: [web, service('web'), calls('web', 'dnsPolicy: Default')] },
  'scaled-to-zero': { documents: [`${deployment('web', nginx)}\n  replicas: 0`, service('web'), calls('web')] },
  'server-error': {
    documents: [
      pod('web', 'image: example/shop:1, env: [{name: DATA_FILE, value: /absent}]'),
      service('web', 'port: 80, targetPort: 8080'),
      calls('web'),
    ],
  },
  'policy-blocks': { documents: [web, service('web'), calls('web'), policy('podSelector: {}')] },
  'unenforced-policy': {
    aloneSeconds: 20,
    documents: [web, policy('podSelector: {}')],
    script: `kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
sleep 5; kubectl delete daemonset network-policy-agent -n kube-system`,
  },
  'policy-blocks-dns': { documents: [calls('web'), policy('podSelector: {}, policyTypes: [Egress]')] },

  'no-metrics': { aloneSeconds: 30, documents: autoscaled },
  'foreign-pod-metrics': {
    documents: [deployment('web', `${nginx}, resources: {requests: {cpu: 10m}}`), pod('web', nginx)],
    script: 'kubectl autoscale deployment web --max=2',
  },
  'failing-condition': {
    documents: [
      deployment('web', nginx),
      manifest(
        'autoscaling/v2',
        'HorizontalPodAutoscaler',
        'web',
        'spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, maxReplicas: 2, metrics: [{type: ContainerResource, containerResource: {name: cpu, container: absent, target: {type: AverageValue, averageValue: 10m}}}]}',
      ),
    ],
  },
  'repeated-warning': {
    documents: [pod('web', `${nginx}, livenessProbe: {exec: {command: [sh, -c, 'rm /ok || ! touch /ok']}}`)],
  },
  'misspelled-variable': {
    documents: [pod('db', 'image: mongo:7, env: [{name: MONGO_INIT_ROOT_PASSWORD, value: a}]')],
  },
  'partial-name-lookup': { documents: [pod('web', shell('nslookup kubernetes.default; sleep 9999'))] },
  'search-domain-lookup': {
    documents: [service('db'), pod('db', nginx), pod('web', shell('sleep 5; nslookup db; sleep 9999'))],
  },
  'optional-host': {
    documents: [
      ...['cart', 'mail', 'stock'].flatMap((name) => [pod(name, nginx), service(name)]),
      pod(
        'web',
        `${standIn}, env: [${['cart', 'mail', 'stock', 'assistant'].map((name) => `{name: ${name.toUpperCase()}_HOST, value: ${name}}`).join()}]`,
      ),
    ],
  },
  'no-request': { documents: autoscaled },
  'held-by-memory': {
    documents: [
      deployment('web', `${nginx}, resources: {requests: {cpu: 10m, memory: 1Mi}}`),
      manifest(
        'autoscaling/v2',
        'HorizontalPodAutoscaler',
        'web',
        `spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, metrics: [${[
          'cpu',
          'memory',
        ].map(
          (name) => `{type: Resource, resource: {name: ${name}, target: {type: Utilization, averageUtilization: 80}}}`,
        )}]}`,
      ),
    ],
  },
  'stuck-deletion': {
    documents: [manifest('v1', 'ConfigMap', 'held, finalizers: [example.com/keep]')],
    script: 'kubectl delete configmap held --wait=false',
  },
  'blocked-eviction': {
    aloneSeconds: 1,
    documents: [deployment('web', nginx)],
    script: `kubectl create pdb web --selector=app=web --min-available=1; sleep 20
      kubectl drain $(kubectl get pods -o jsonpath={..nodeName}) --pod-selector=app=web --timeout=8s`,
  },
  'etcd-rolled-back': {
    aloneSeconds: 90,
    script: `ssh control-plane 'cd /etc/kubernetes
      etcdctl --cacert pki/etcd/ca.crt --cert pki/etcd/server.crt --key pki/etcd/server.key snapshot save /root/backup.db
      sleep 120; etcdutl snapshot restore /root/backup.db --data-dir /var/lib/restored
      sed -i "s#path: /var/lib/etcd#path: /var/lib/restored#" manifests/etcd.yaml'`,
  },

  'component-down': { aloneSeconds: 25, script: 'ssh control-plane rm /etc/kubernetes/manifests/kube-scheduler.yaml' },
  'duplicate-static-pod': {
    aloneSeconds: 2,
    script: "ssh control-plane 'cd /etc/kubernetes/manifests; sed -i.backup s/100m/200m/ etcd.yaml'",
  },
  'wrong-server': { aloneSeconds: 1, script: 'sed -i s/6443/8443/ ~/.kube/config; kubectl get nodes' },
  'node-off': { aloneSeconds: 1, fault: { type: 'power', machine: 'worker-1', on: false } },
  'node-cut-off': { aloneSeconds: 1, fault: { type: 'partition', machine: 'worker-1', direction: 'both', cut: true } },
  'daemon-stopped': { aloneSeconds: 65, script: 'ssh worker-1 systemctl stop kubelet' },
  'no-pod-network': { aloneSeconds: 65, script: "ssh worker-1 'rm /etc/cni/net.d/*'" },
  'node-not-ready': { aloneSeconds: 70, documents: [manifest('v1', 'Node', 'ghost')] },
  'node-pressure': {
    aloneSeconds: 30,
    script: `ssh worker-1 'echo "evictionHard: {nodefs.available: 99%}" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'`,
  },
  'local-traffic-policy': {
    aloneSeconds: 1,
    documents: [pod('web', nginx, 'nodeName: worker-1')],
    script: `kubectl create service nodeport web --tcp=80 --node-port=30080
      kubectl patch service web -p '{"spec":{"externalTrafficPolicy":"Local"}}'; sleep 20; curl -m 2 worker-2:30080`,
  },
  firewall: {
    aloneSeconds: 40,
    documents: acrossNodes,
    script: 'ssh worker-1 iptables -I FORWARD -p tcp --dport 80 -j DROP',
  },
  'forwarding-off': {
    aloneSeconds: 30,
    documents: acrossNodes,
    script: 'sleep 15; ssh worker-1 sysctl -w net.ipv4.ip_forward=0',
  },
  'dns-scaled-down': { aloneSeconds: 1, script: 'kubectl scale deployment coredns -n kube-system --replicas=0' },
  'dns-loop': {
    aloneSeconds: 40,
    script: `kubectl get configmap coredns -n kube-system -o yaml | sed s,/etc/resolv.conf,127.0.0.1, | kubectl replace -f -
kubectl delete pod -n kube-system -l k8s-app=kube-dns`,
  },
  'dns-zone': {
    aloneSeconds: 1,
    script:
      'kubectl get configmap coredns -n kube-system -o yaml | sed s/cluster.local/other.local/ | kubectl replace -f -',
  },

  'no-database-password': { documents: [pod('db', 'image: postgres:17')] },
  'data-version': {
    documents: [
      pod(
        'db',
        `${postgres(17)}, ${dataMount}`,
        `initContainers: [{name: first, ${postgres(16)}, ${dataMount}, command: [sh, -c, "docker-entrypoint.sh postgres & sleep 5"]}]\n  ${emptyVolume}`,
      ),
    ],
  },
  'old-data-path': { documents: [pod('db', `${postgres(18)}, ${dataMount}`, emptyVolume)] },
  'data-directory-owner': {
    documents: [pod('db', `${postgres(17)}, securityContext: {runAsUser: 999}, ${dataMount}`, emptyVolume)],
  },
  'lost-and-found': {
    documents: [
      pod(
        'db',
        `${postgres(17)}, ${dataMount}`,
        `${emptyVolume}\n  initContainers: [{name: format, image: busybox, command: [mkdir, /var/lib/postgresql/data/lost+found], ${dataMount}}]`,
      ),
    ],
  },
  'guessed-version': { documents: [pod('db', `image: postgres@sha256:${'a'.repeat(64)}, ${dataMount}`, emptyVolume)] },
  'unchecked-user-switch': { documents: [pod('db', 'image: redis:7, securityContext: {capabilities: {drop: [ALL]}}')] },
  'skipped-entrypoint': { documents: [pod('db', `${postgres(17)}, command: [postgres]`)] },
  'cannot-switch-user': { documents: [pod('db', `${postgres(17)}, securityContext: {capabilities: {drop: [ALL]}}`)] },
  'read-only-directory': { documents: [pod('db', `${postgres(17)}, securityContext: {readOnlyRootFilesystem: true}`)] },
  daemonized: { documents: [pod('web', `${nginx}, command: [nginx]`)] },
  'cannot-start-workers': {
    documents: [
      pod(
        'web',
        `${nginx}, securityContext: {capabilities: {drop: [ALL], add: [CHOWN]}}, readinessProbe: {httpGet: {port: 80}}`,
      ),
    ],
  },
  'empty-host-path': {
    documents: [
      pod(
        'web',
        `${nginx}, volumeMounts: [{name: a, mountPath: /usr/share/nginx/html}]`,
        'volumes: [{name: a, hostPath: {path: /home/me/site}}]',
      ),
      service('web'),
      calls('web'),
    ],
  },
  'port-mapping': {
    aloneSeconds: 1,
    topology: 'kind',
    documents: [web, `${service('web')}\n  type: NodePort`],
    script: `echo '{kind: Cluster, apiVersion: kind.x-k8s.io/v1alpha4, nodes: [{extraPortMappings: [{containerPort: 80, hostPort: 8080}]}]}' | kind create cluster --config -
sleep 20; curl localhost:8080`,
  },
  'tls-host': {
    aloneSeconds: 1,
    documents: [web, service('web')],
    script: `minikube addons enable ingress; kubectl create ingress web --rule='/*=web:80'
      kubectl patch ingress web -p '{"spec":{"tls":[{"hosts":["shop.example"]}]}}'; sleep 20`,
  },
  'path-not-rewritten': {
    aloneSeconds: 1,
    documents: [web, service('web')],
    script: `minikube addons enable ingress; kubectl create ingress web --rule='/shop*=web:80'; sleep 20; curl $(minikube ip)/shop`,
  },

  'probe-scheme': { documents: [pod('web', `${nginx}, readinessProbe: {httpGet: {port: 80, scheme: HTTPS}}`)] },
  'probe-program': {
    documents: [pod('web', 'image: httpd:2.4, readinessProbe: {exec: {command: [curl, localhost]}}')],
  },
  'probe-host': { documents: [pod('web', `${nginx}, readinessProbe: {httpGet: {port: 81, host: localhost}}`)] },
  'empty-volume': {
    documents: [mounting(nginx, '/usr/share/nginx/html', 'emptyDir: {}'), service('web'), calls('web')],
  },
  'shell-syntax': { documents: [pod('web', 'image: busybox, command: [sh, -c, sleep 9999, echo]')] },
  'variable-value': {
    documents: [
      manifest('v1', 'Secret', 'db', 'data: {A: password}'),
      pod('web', `${nginx}, envFrom: [{secretRef: {name: db}}]`),
    ],
  },
  'browser-address': {
    documents: [pod('web', `${nginx}, env: [{name: VITE_API_URL, value: "http://web"}]`), service('web')],
  },
  'directory-mount': {
    documents: [
      manifest('v1', 'ConfigMap', 'a', 'data: {a.json: "{}"}'),
      mounting(nginx, '/srv/a.json', 'configMap: {name: a}'),
    ],
  },
  'ignored-config': { documents: [settings, mounting(nginx, '/etc/nginx/conf.d', 'configMap: {name: settings}')] },
  'desktop-path': { documents: [mounting(nginx, '/srv', 'hostPath: {path: /Users/me/site}')] },
  'ineffective-rule': { documents: [manifest(rbac, 'Role', 'reader'), binding('kind: User, name: ann')] },
  'unused-account': {
    documents: [
      manifest('v1', 'ServiceAccount', 'web'),
      manifest(rbac, 'Role', 'reader', 'rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]'),
      binding('kind: ServiceAccount, name: web'),
      web,
    ],
  },
  'no-selector': { documents: [manifest('v1', 'Service', 'web', 'spec: {ports: [{port: 80}]}')] },
  'ingress-path': {
    aloneSeconds: 20,
    documents: [web, service('web')],
    script:
      'minikube addons enable ingress; kubectl create ingress web --class=nginx --rule=/=web:80 --annotation=ingress.kubernetes.io/rewrite-target=/',
  },
  'namespace-label': {
    documents: [policy('podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {name: default}}}]}]')],
  },
  'unknown-node': { aloneSeconds: 5, documents: [pod('web', nginx, 'nodeName: absent')] },
  'job-retrying': { aloneSeconds: 45, documents: [job(shell('exit 1'))] },
  'job-sidecar': { documents: [job(`${shell('true')}}, {name: b, ${nginx}`)] },
  'scale-target-group': {
    documents: [
      deployment('web', `${nginx}, resources: {requests: {cpu: 1m}}`),
      ...autoscaled.slice(1).map((one) => one.replace('apps/v1', 'extensions/v1beta1')),
    ],
  },

  'image-lifetime': { documents: [pod('web', nginx, 'initContainers: [{name: queue, image: rabbitmq}]')] },
  'required-variable': {
    documents: [
      settings,
      pod('db', 'image: mcr.microsoft.com/mssql/server:2022-latest, envFrom: [{configMapRef: {name: settings}}]'),
    ],
  },
  'service-link': {
    documents: [pod('schema-registry', 'image: confluentinc/cp-schema-registry:7.5.0')],
    script: `kubectl wait --for=condition=Ready pod --all --timeout=5m; echo '${service('schema-registry')}' | kubectl apply -f -`,
  },
  'other-port': { documents: [pod('web', `${standIn}, env: [{name: PORT, value: '8080'}]`), service('web')] },
  'loopback-listener': { documents: [pod('web', `${standIn}, command: [flask, run]`), service('web')] },
  'same-server-twice': { documents: [pod('web', `${standIn}}, {name: second, ${standIn.replace('80', '81')}`)] },
  'covered-directory': { documents: [mounting(standIn, '/app', 'emptyDir: {}')] },
  'volume-owner': {
    documents: [mounting('image: grafana/grafana', '/var/lib/grafana', 'hostPath: {path: /srv/grafana}')],
  },
  'data-at-disk-root': {
    documents: [
      claim('data'),
      pod('db', `${postgres(17)}, ${dataMount}`, 'volumes: [{name: a, persistentVolumeClaim: {claimName: data}}]'),
    ],
  },
  'heap-above-limit': {
    documents: [pod('web', `${standIn}, env: [{name: JAVA_OPTS, value: -Xmx1g}], resources: {limits: {memory: 64Mi}}`)],
  },
  'low-memory-limit': { documents: [pod('web', `${shell('sleep 9999')}, resources: {limits: {memory: 4Mi}}`)] },
  'database-login': {
    documents: [
      pod('mysql', 'image: mariadb, env: [{name: MARIADB_ROOT_PASSWORD, value: a}], ports: [{containerPort: 3306}]'),
      service('mysql', 'port: 3306'),
      pod('blog', 'image: wordpress'),
    ],
  },
  'assumed-chart-version': {
    aloneSeconds: 1,
    script: 'helm template a metrics-server --repo https://kubernetes-sigs.github.io/metrics-server --version 3.1.99',
  },
  'minikube-network-policy': { aloneSeconds: 1, topology: 'minikube', documents: [policy('podSelector: {}')] },
  'assumed-non-root': { documents: [pod('web', standIn, 'securityContext: {runAsNonRoot: true}')] },
  'unchecked-privileges': {
    documents: [
      pod(
        'db',
        `${postgres(17)}, startupProbe: {failureThreshold: 9, exec: {command: [sh, -c, "psql -U postgres -c 'create user ann in role postgres'; psql -U ann postgres -c 'create table t (n int)'"]}}`,
      ),
    ],
  },
  'unchecked-login': initScript('a.sh', 'echo host all all all reject > $PGDATA/pg_hba.conf'),
  'ignored-init-error': initScript('a.sql', 'set search_path = public; insert into absent values (1);'),
  'incomplete-init': initScript('a.sql', 'insert into absent values (1);', true),
  'skipped-init-statement': initScript('a.sql', 'create table t (a bytea);'),
  'removed-helm-flag': { aloneSeconds: 1, script: 'helm list -a' },
  'unchecked-schema': {
    aloneSeconds: 1,
    script: `helm create a; echo '{"uniqueItems": true}' > a/values.schema.json; helm template a`,
  },
  'unchecked-pull-credentials': {
    documents: [
      manifest('v1', 'Secret', 'login', 'stringData: {password: a}'),
      pod('web', standIn, 'imagePullSecrets: [{name: login}]'),
    ],
  },
  'unchecked-ca-bundle': {
    aloneSeconds: 20,
    documents: [pod('hook', standIn), service('hook'), webhook('hook', 'unchecked-ca-bundle')],
  },
  'cgroup-driver-mismatch': {
    aloneSeconds: 60,
    script: `ssh worker-1 'curl -sL https://github.com/containerd/containerd/releases/download/v1.7.27/containerd-1.7.27-linux-amd64.tar.gz | tar xz -C /usr
containerd config default > /etc/containerd/config.toml; reboot'`,
  },
  'assumed-call-fails': {
    documents: [
      pod('api', `${standIn}, env: [{name: STORE_HOST, value: store}]`),
      service('api'),
      deployment('store', nginx),
      service('store'),
      pod('client', shell('sleep 1d')),
    ],
    script: 'kubectl scale deployment store --replicas=0; sleep 20; kubectl exec client -- wget -qO- api',
    aloneSeconds: 1,
  },
  'retired-software': {
    documents: [pod('cache', 'image: bitnami/redis:7.2.4, env: [{name: REDIS_PASSWORD, value: a}]')],
  },
}
