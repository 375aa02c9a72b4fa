// After random activity, a run that is restored from its checkpoint responds to every query as the original does.
import { expect, it } from 'vitest'
import { Random } from '../../simulation/random.ts'
import { caseCount } from '../../simulation/testing/soak.ts'
import { TestRun } from './testing/test-run.ts'

/** `act` is typed once, and `query` in both runs. The name is unique, and `node` is a random worker. */
type Activity = (name: string, node: string) => { readonly act: string; readonly query: string }

const ready = (name: string) => `kubectl wait --for=condition=Ready pod/${name} --timeout=90s`
const shellPod = (name: string, script: string) =>
  `kubectl run ${name} --image=busybox -- sh -c '${script}'; ${ready(name)}`
const inPod = (name: string, command: string) => `in_pod ${name} '${command}'`

const activities: readonly Activity[] = [
  (name) => ({
    act: `kubectl create job ${name} --image=busybox -- echo done; kubectl run ${name} --restart=Never --image=busybox -- sh -c 'echo failed; false'`,
    query: `kubectl logs job/${name}; kubectl logs ${name}`,
  }),
  (name, node) => ({
    act: `kubectl create deploy ${name} --image=nginx --replicas=2; kubectl expose deploy ${name} --port 80 --type NodePort
      kubectl rollout status deploy/${name}; ${name}=$(kubectl get svc ${name} -o jsonpath='{.spec.clusterIP} localhost:{.spec.ports[0].nodePort}')`,
    query: `for to in $${name} $${name}; do ssh ${node} "curl -s -m 3 -o /dev/null -w '%{http_code} ' $to"; done
      ssh ${node} dig +short @10.96.0.10 ${name}.default.svc.cluster.local`,
  }),
  (name) => ({
    act: `kubectl run ${name} --image=redis; ${ready(name)}; kubectl exec ${name} -- sh -c 'redis-cli rpush l a b; redis-cli config set maxmemory 1mb'`,
    query: `${inPod(name, 'redis-cli lrange l 0 -1; redis-cli config get maxmemory')}; kubectl logs ${name}`,
  }),
  (name) => ({
    act: `${shellPod(name, 'mkdir /w && echo first > /w/page && echo started | tee -a /w/log && sleep 999999')}
      kubectl exec ${name} -- sh -c 'echo edited > /w/page'`,
    query: `${inPod(name, 'cat /w/page /w/log')}; kubectl logs ${name}`,
  }),
  (name) => ({
    act: `kubectl run ${name} --image=nginx; ${ready(name)}; kubectl exec ${name} -- sh -c 'echo broken > /etc/nginx/conf.d/default.conf'`,
    query: `kubectl logs ${name} | grep -v GET; ${inPod(name, 'curl -s localhost | grep title')}`,
  }),
  (name, node) => ({
    act: `ssh ${node} 'mkdir ${name}; cd ${name}; echo a > one; ln one two; ln -s one three; chmod 640 two; truncate -s 1M big'`,
    query: `ssh ${node} 'cd ${name}; echo b >> one; cat two three; stat -c "%n %h %a %s" *'`,
  }),
  (name, node) => ({
    act: `ssh ${node} 'nerdctl run -d --name ${name} nginx; sleep 2; nerdctl pause ${name}'`,
    query: `ssh ${node} "nerdctl inspect -f '{{.State.Status}}' ${name}; nerdctl unpause ${name}; nerdctl exec ${name} curl -sI localhost | head -1"`,
  }),
  (name, node) => ({
    act: `ssh ${node} "printf '[Service]\\nExecStart=/bin/sh -c \\"echo up >> /root/${name}; sleep 999999\\"\\n' > /etc/systemd/system/${name}.service; systemctl start ${name}"`,
    query: `ssh ${node} 'systemctl is-active ${name}; cat /root/${name}'`,
  }),
  (name) => ({
    act: `kubectl create configmap ${name} --from-literal k=v; alias ${name}='kubectl get cm ${name} -o yaml'`,
    query: name,
  }),
]

/** One of these comes last, because most activities need a working cluster. */
const faults: readonly ((node: string) => string)[] = [
  () => 'true',
  () => 'ssh control-plane mv /etc/kubernetes/manifests/kube-apiserver.yaml /root',
  (node) => `ssh ${node} 'mv /usr/bin/kubelet /root; echo broken > /var/lib/kubelet/config.yaml'`,
  () => 'kubectl -n kube-system delete daemonset kube-proxy',
  () => 'ssh control-plane mv /etc/kubernetes/manifests/etcd.yaml /root',
  (node) => `ssh ${node} systemctl stop kubelet`,
]

/** Works without an API server. */
const setUp = `in_pod() { for n in worker-1 worker-2; do ssh $n "crictl ps -q --name '^$1\\$' | xargs -r -I{} crictl exec {} sh -c '$2'"; done; }`
const clusterQueries = [
  'kubectl get pods -o custom-columns=N:.metadata.name,U:.metadata.uid,IP:.status.podIP,P:.status.phase,R:..restartCount,OK:..ready',
  'for n in worker-1 worker-2; do ssh $n "systemctl is-active kubelet; crictl ps -q | sort"; done',
]
/** The messages of an unreachable API server vary with timing. */
const withoutErrors = (query: string) => `{ ${query}\n} 2> /dev/null`

/** With seed 30, CoreDNS starts long before the API server. */
const seeds = new Set([...Array.from({ length: caseCount({ normal: 4, soak: 60 }) }, (_, seed) => seed), 30])

it.each([...seeds])(
  'a checkpoint changes nothing that a user can query, with seed %d',
  { timeout: 120_000 },
  async (seed) => {
    const random = new Random(seed, 'checkpoint')
    const node = () => `worker-${1 + random.below(2)}`
    // The first activity is always a Service, which every fault affects.
    const steps = Array.from({ length: 8 }, () => activities[random.below(activities.length)])
    const chosen = [activities[1], ...steps].flatMap((activity, index) => activity?.(`a${index}`, node()) ?? [])
    const original = await TestRun.start(2)
    await original.sh(setUp)
    for (const { act } of chosen) await original.sh(`${act}\nsleep ${5 + random.below(20)}`)
    await original.sh(`${faults[seed % faults.length]?.(node())}; sleep ${60 + random.below(60)}`)
    const restored = await TestRun.restore(await original.api.recording())
    expect(restored.replayed).toBe('restored')
    await original.sh('sleep 5')
    for (const query of [...chosen.map(({ query }) => query), ...clusterQueries]) {
      const expected = await original.sh(withoutErrors(query))
      expect(await restored.sh(withoutErrors(query)), query).toBe(expected)
      if (seed % faults.length === 0) expect(expected, query).not.toBe('')
    }
  },
)
