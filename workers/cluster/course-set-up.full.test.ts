// The set-up commands of public courses. The tests share one cluster and run in order.
import { beforeAll, describe, expect, it } from 'vitest'
import { TestRun } from '../playground/saved/testing/test-run.ts'

let run: TestRun
const prints = async (line: string, output: RegExp) => expect(await run.sh(line)).toMatch(output)

beforeAll(async () => {
  run = await TestRun.start(1)
}, 60_000)

describe('tools', () => {
  it.each([
    ['minikube start --vm-driver=docker --force -n 2 -p lab --alsologtostderr', /(has no effect.*){3}Done!/s],
    ['minikube start --dirver=docker', /unknown flag: --dirver/],
    ['minikube start --dry-run', /--dry-run is not supported/],
    ['minikube image load --overwrite=false a', /--overwrite is not supported/],
    ['minikube config set cpus 2', /"cpus" has no effect/],
    ['helm repo update --timeout 1m', /--timeout is not supported/],
    ['ssh worker-1 nerdctl run --oom-kill-disable nginx', /is not supported/],
    ['ssh worker-1 kubeadm reset --dry-run pre-flight checks', /Running pre-flight checks/],
    ['kind delete cluster -n lab && kind get clusters', /No kind clusters found/],
    ["echo '[' | kind create cluster --config -", /failed to create cluster/],
    [
      "echo '{kind: Cluster, apiVersion: kind.x-k8s.io/v1alpha4, name: lab, nodes: [{extraMounts: []}]}' | kind create cluster --config - --wait 1m && kubectx -c",
      /extraMounts has no effect.*keeps its provisioner.*\nkind-lab$/s,
    ],
    ['kind get clusters; kind get nodes -n lab', /^lab\ncontrol-plane\nworker-1$/],
    ['kind create cluster', /a second cluster is not supported/],
    ['kind delete cluster -n lab', /deleting the cluster is not supported/],
    ['kind load docker-image own:1', /no nodes found for cluster "kind"/],
    ['kind load docker-image own:1 -n lab', /"own:1" not present locally/],
    [
      'sudo apt-get install -y podman; echo FROM busybox | podman build -t own:1 -; kind load docker-image own:1 -n lab; minikube image ls',
      /^localhost\/own:1/m,
    ],
    ['podman run --no-hosts busybox', /--no-hosts is not supported/],
    ['ssh worker-1 ctr i pull --max-concurrent-downloads 1 a', /--max-concurrent-downloads is not supported/],
    ['ssh worker-1 crictl inspect --all', /--all is not supported/],
    ['sudo apt-get install -y kubectx', /already the newest/],
    ['kubens absent', /no namespace exists with name "absent"/],
    ['kubens kube-system; kubectl get deployments -o name; kubens -; kubens -c', /coredns.*\ndefault$/s],
    ['kubectx own=.; kubectx $(kubectx | grep admin); kubectx -; kubectx -c', /Switched.*Switched.*\nown$/s],
    [
      'curl -s https://raw.githubusercontent.com/helm/helm/main/scripts/get-helm-3 | bash -s -- --version v3.2.2',
      /instead of v3.2.2.*helm installed into \/usr\/local\/bin\/helm/s,
    ],
    [
      'curl -s https://get.helm.sh/helm-v3.2.2-linux-amd64.tar.gz | tar xz; linux-amd64/helm version',
      /v3.2.2 instead of v4.2.0/,
    ],
  ])('%s prints %s', prints)
})

describe('database charts', () => {
  const user = '--set auth.username=app,auth.password=pw,auth.database=shop --wait >/dev/null'
  it.each([
    [
      'helm repo add bitnami https://charts.bitnami.com/bitnami; helm search repo kafka',
      /full index of bitnami is not supported.*\nNo results/,
    ],
    [
      `helm install a bitnami/postgresql ${user}; kubectl exec a-postgresql-0 -- psql postgres://app:pw@a-postgresql/shop -Atc 'select current_user'`,
      /^Note: the real chart .*\napp$/,
    ],
    [
      "kubectl exec a-postgresql-0 -- psql postgres://app:no@a-postgresql-hl/shop -c 'select 1'",
      /authentication failed/,
    ],
    [
      `helm install b bitnami/mysql ${user}; kubectl exec b-mysql-0 -- mysql -h b-mysql -uapp -ppw shop -Ne 'select database()'`,
      /^shop$/m,
    ],
    [
      `helm install c bitnami/mongodb ${user}; kubectl exec deploy/c-mongodb -- mongosh --quiet mongodb://app:pw@c-mongodb/shop --eval 'db.version()'`,
      /^Note: the real chart .*\n8\.2/,
    ],
    [
      'secret() { kubectl get secret a-postgresql -o jsonpath=\'{.data}{"\\n"}\'; }; (secret; helm upgrade a bitnami/postgresql >/dev/null; secret) | uniq -c',
      /^Note: the real chart .*\n *2 .*postgres-password/,
    ],
    ['helm uninstall a b c --wait >/dev/null; kubectl get pvc -o name', /^\S+data-a-postgresql-0\n\S+data-b-mysql-0$/],
    [
      'helm install d bitnami/mongodb --set auth.enabled=false,persistence.enabled=false,architecture=replicaset --wait',
      /STATUS: deployed.*"architecture" has no effect/s,
    ],
  ])('%s prints %s', prints)
})

describe('kubectl', () => {
  const web = (tag: string) =>
    `kubectl create deployment web --image=nginx:${tag} --dry-run=client -o yaml | kubectl apply -f -`
  it.each([
    [`${web('1.26')}; ${web('1.27')} --overwrite=false`, /created\n.*configured$/],
    [
      "KUBE_EDITOR='sed -i /image:/s/1.27/1.28/' kubectl edit deployment web --record; sleep 2; kubectl rollout history deployment web",
      /^3 +kubectl edit deployment web --record=true/m,
    ],
    [
      `${web('1.29')} --overwrite=false`,
      /conflicts with changes.*: \.spec\.template\.spec\.containers\[nginx\]\.image$/,
    ],
    [
      "KUBE_EDITOR='sed -i /image:/s/1.28/1.25/' kubectl edit deployment web --save-config; kubectl apply view-last-applied deployment web",
      /image: nginx:1.25/,
    ],
    [
      'kubectl expose deployment web --port 80; kubectl set selector service web a=b --record -o yaml',
      /change-cause: kubectl set selector/,
    ],
    [
      'start=$SECONDS; kubectl logs service/web --pod-running-timeout=7s; echo $((SECONDS - start))',
      /timed out.*\n[78]$/,
    ],
    [
      "echo '{apiVersion: v1, kind: ConfigMap, metadata: a}' | kubectl apply -f -",
      /cannot unmarshal string into Go struct field metadataOnlyObject.metadata of type v1.ObjectMeta/,
    ],
  ])('%s prints %s', prints)
})

it('notes at a terminal that a custom resource has only a stand-in controller', async () => {
  await run.sh(
    'kubectl create -f https://raw.githubusercontent.com/argoproj/argo-cd/stable/manifests/install.yaml; sleep 40',
  )
  const project =
    "echo '{apiVersion: argoproj.io/v1alpha1, kind: AppProject, metadata: {name: a}, spec: {}}' | kubectl apply -f -"
  await prints(project, /created\nNote: no controller acts on AppProject objects.*argocd/)
  await prints(`${project} | cat`, /^\S+ unchanged$/)
})

it.each([
  ['kept', 'v=$(big); w=$(big); x=$(big)', /OOMKilled/],
  ['freed', 'for n in 1 2 3; do (v=$(big)); w=$(big); unset w; done', /Completed/],
])("counts a shell's variables against the memory limit: %s", async (name, script, status) => {
  const command = ['sh', '-c', `big() { head -c 4000000 /dev/zero | tr -c x x; }; ${script}`]
  const spec = { containers: [{ name, image: 'alpine', command, resources: { limits: { memory: '10Mi' } } }] }
  await prints(
    `kubectl run ${name} --image=alpine --restart=Never --overrides='${JSON.stringify({ spec })}'; sleep 15; kubectl get pod ${name}`,
    status,
  )
})

it('restricts CoreDNS as kubeadm does', () =>
  prints(
    'kubectl get pods -n kube-system -l k8s-app=kube-dns -o yaml',
    /name: coredns-7896c78d98-.*readOnlyRootFilesystem: true/s,
  ))

it('creates a missing namespace with NamespaceAutoProvision, except in a dry run', async () => {
  await run.sh(
    'ssh control-plane sed -i s/=NodeRestriction/=NamespaceAutoProvision/ /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 60',
  )
  await prints('kubectl create configmap a -n new --dry-run=server', /namespaces "new" not found/)
  await prints('kubectl create configmap a -n new; kubectl get namespace new', /created.*Active/s)
  await prints('kubectl create configmap a -n Not_Valid', /forbidden.*is invalid/)
})
