import { describe, expect, it } from 'vitest'
import { topologyOf } from '../../cluster/topology.ts'
import type { TrafficFault } from '../../contract/fault.ts'
import type { StagedPresent } from '../../contract/sharing.ts'
import { caseCount } from '../../simulation/testing/soak.ts'
import { TestRun } from '../saved/testing/test-run.ts'
import { write } from './commands.ts'
import { share } from './testing/share-run.ts'

const database = `kubectl apply -f - <<'END'
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
        - {name: db, image: 'postgres:16', env: [{name: POSTGRES_PASSWORD, value: tide-table-77}], volumeMounts: [{name: data, mountPath: /var/lib/postgresql/data}]}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
END`
const web =
  'kubectl create deployment web --image=nginx:1.27 --replicas=3; kubectl expose deployment web --port=80; sleep 30'

async function runOf(...lines: readonly string[]): Promise<TestRun> {
  const run = await TestRun.start(2)
  for (const line of lines) await run.sh(line)
  return run
}

async function receive({ recording }: StagedPresent): Promise<TestRun> {
  const run = await TestRun.open(recording)
  expect(run.replayed).toBe('same')
  return run
}

async function causesOf(run: TestRun): Promise<string[]> {
  return (await run.api.problems()).map(({ cause, object }) => `${cause} ${object.name}`)
}

describe('a shared cluster', { timeout: 60_000 }, () => {
  it('keeps a stuck rollout with its old pods, and gives no trace of how it came about', async () => {
    const sender = await runOf(web, 'kubectl set image deployment/web nginx=nginx:no-such-tag; sleep 60')
    await sender.api.chaos({ type: 'traffic', target: 'service/default/web', perSecond: 2 })
    const shared = await share(sender)
    expect(shared.differences).toEqual([])
    const receiver = await receive(shared)
    const { untilMs } = shared.recording
    expect(receiver.output).toBe('')
    expect(receiver.frame.recordedFromMs).toBe(untilMs)
    expect(await receiver.api.timeline(0, untilMs, 10)).toMatchObject({ changes: [], landmarks: [] })
    expect((await receiver.api.story()).lists).toEqual([])
    expect((await receiver.api.recording()).changes).toEqual([])
    expect(receiver.api.trafficFlows.map(({ fault }) => fault.perSecond)).toEqual([2])
    expect(await causesOf(receiver)).toEqual(await causesOf(sender))
    expect(await causesOf(receiver)).toHaveLength(1)
    const placed = 'kubectl get pods -o custom-columns=N:.metadata.name,P:.status.phase,NODE:.spec.nodeName'
    expect(await receiver.sh('history')).not.toContain('kubectl')
    expect(await receiver.sh(placed)).toBe(await sender.sh(placed))
    expect(await receiver.sh('kubectl apply view-last-applied deployment/web')).not.toContain('1.27')
    expect(await receiver.sh('kubectl rollout undo deployment/web && kubectl rollout status deployment/web')).toContain(
      'successfully rolled out',
    )
  })

  it.each([
    ['a selector', `kubectl patch service api -p '{"spec":{"selector":{"tier":"typo"}}}'`],
    ['a target port', `kubectl patch service api -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'`],
    [
      'a NetworkPolicy',
      `echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"none"},"spec":{"podSelector":{}}}' | kubectl apply -f -`,
    ],
  ])('keeps a pod whose init container had finished before %s blocked its Service', async (_, block) => {
    const wait = { name: 'wait', image: 'busybox', command: ['sh', '-c', 'until nc -z -w 2 api 80; do sleep 2; done'] }
    const sender = await runOf(
      'kubectl create deployment api --image=nginx --port=80; kubectl expose deployment api',
      `kubectl run client --image=nginx --overrides='${JSON.stringify({ spec: { initContainers: [wait] } })}'`,
      `kubectl wait pod/client --for=condition=Ready --timeout=120s; ${block}; sleep 30`,
    )
    const shared = await share(sender)
    expect(shared.differences).toEqual([])
    const receiver = await receive(shared)
    const state = 'kubectl get service api -o jsonpath={.spec.selector}{.spec.ports}; kubectl get netpol -o name'
    expect(await receiver.sh(state)).toBe(await sender.sh(state))
    expect(await receiver.sh('kubectl get pod client -o jsonpath={.status.phase}')).toBe('Running')
  })

  it('keeps a volume on a cordoned node, and says that its rows stay behind', async () => {
    const sender = await runOf(
      database,
      'sleep 60; kubectl exec db-0 -- psql -U postgres -c "create table t (a int)"',
      'kubectl cordon $(kubectl get pod db-0 -o jsonpath={.spec.nodeName}); kubectl delete pod db-0; sleep 30',
    )
    const shared = await share(sender)
    expect(shared.differences).toEqual([
      { type: 'volume-data', names: ['default/data-db-0'] },
      { type: 'container-data', names: ['kubectl exec db-0 …'] },
    ])
    const receiver = await receive(shared)
    expect(await causesOf(receiver)).toEqual([expect.stringMatching(/^cordoned/)])
    await receiver.sh('kubectl uncordon worker-1 worker-2; sleep 60')
    expect(await receiver.sh('kubectl exec db-0 -- printenv POSTGRES_PASSWORD')).toBe('sample01')
  })

  it('keeps a machine that is off, a stopped kubelet, a taint, and changes to what the cluster came with', async () => {
    const sender = await TestRun.start(3)
    await sender.sh(`${web}; kubectl taint node worker-3 team=a:NoSchedule; kubectl label node worker-3 disk=ssd`)
    await sender.sh(
      'kubectl -n kube-system scale deployment coredns --replicas=0; kubectl delete storageclass local-path',
    )
    await sender.sh('ssh worker-2 sudo systemctl stop kubelet')
    await sender.api.chaos({ type: 'power', machine: 'worker-1', on: false })
    await sender.advance(120_000)
    const shared = await share(sender)
    expect(shared.differences).toEqual([])
    const receiver = await receive(shared)
    const state = 'kubectl get nodes -o custom-columns=T:.spec.taints[*].value,D:.metadata.labels.disk; kubectl get sc'
    expect(await receiver.sh(state)).toBe(await sender.sh(state))
    expect(await causesOf(receiver)).toEqual(await causesOf(sender))
    const records = [...receiver.api.playback.history.backwards(shared.recording.untilMs)]
    const taint = records.findLast((one) => one.type === 'write' && JSON.stringify(one).includes('"key":"team"'))
    expect(await receiver.api.why(taint?.id ?? 0)).toMatchObject({ origin: 'forgotten', steps: [{}] })
  })

  it('keeps a pod whose ConfigMap was deleted, a failed Job and a quota that came later', async () => {
    const sender = await runOf(
      `kubectl create configmap colors --from-literal=SKY=azure-7; ${web}`,
      'kubectl set env deployment/web --from=configmap/colors; kubectl run alone --image=nginx; sleep 60',
      'kubectl create job done --image=busybox -- true; kubectl create job fails --image=busybox -- false; sleep 700',
      'kubectl delete configmap colors; kubectl create quota few --hard=pods=2; kubectl scale deployment web --replicas=5; sleep 30',
    )
    const shared = await share(sender)
    expect(shared.differences).toEqual([
      { type: 'finished', names: ['Job default/done'] },
      { type: 'deleted-config', names: ['ConfigMap default/colors'] },
    ])
    expect(JSON.stringify(shared.recording)).not.toContain('azure-7')
    expect(await (await receive(shared)).sh('kubectl get deployment web --no-headers')).toMatch(/^web +3\/5/)
  })

  it('installs add-ons again, makes new keys, and keeps the latest revision of a release', async () => {
    const sender = await runOf(
      'kubectl apply -f https://raw.githubusercontent.com/kubernetes/ingress-nginx/controller-v1.13.3/deploy/static/provider/baremetal/deploy.yaml',
      'helm install cert-manager oci://quay.io/jetstack/charts/cert-manager -n cert-manager --create-namespace --set crds.enabled=true',
      'helm install db oci://registry-1.docker.io/bitnamicharts/postgresql --set auth.postgresPassword=first-tide-77',
      'sleep 90; helm upgrade db oci://registry-1.docker.io/bitnamicharts/postgresql --set auth.postgresPassword=second-tide-78',
      'openssl req -x509 -newkey rsa:2048 -nodes -keyout k.pem -out c.pem -subj /CN=shop.test; kubectl create secret tls shop --key k.pem --cert c.pem',
      `${web}; kubectl create ingress web --class=nginx --rule='shop.test/*=web:80,tls=shop'; sleep 30`,
    )
    const shared = await share(sender)
    expect(shared.differences.map(({ type }) => type)).toEqual(['volume-data', 'new-certificates'])
    expect(JSON.stringify(shared.recording)).not.toMatch(/tide-7|ValidatingWebhook/)
    const receiver = await receive(shared)
    expect(await receiver.sh('helm get values db; helm list -A -q')).toMatch(
      /postgresPassword: sample\d+\ncert-manager\ndb$/,
    )
    const key = "kubectl get secret shop -o jsonpath='{.data.tls\\.key}'"
    expect(await receiver.sh(key)).not.toBe(await sender.sh(key))
    const port =
      "$(kubectl -n ingress-nginx get service ingress-nginx-controller -o jsonpath='{.spec.ports[1].nodePort}')"
    const get = `curl -skv --connect-to shop.test:443:worker-1:${port} https://shop.test/ 2>&1`
    expect(await receiver.sh(get)).toMatch(/CN ?= ?shop\.test.*Welcome to nginx/s)
    expect(
      await receiver.sh('helm upgrade db oci://registry-1.docker.io/bitnamicharts/postgresql --reuse-values'),
    ).toContain('REVISION: 3')
  })

  it.each(Array.from({ length: caseCount({ normal: 2, soak: 40 }) }, (_, at) => 112_889_022 + at))(
    'has an Ingress that a webhook admits, with seed %i',
    async (seed) => {
      const sender = await TestRun.open({ version: 2, seed, topology: topologyOf(3), inputs: [], untilMs: 0 })
      await sender.sh(
        'helm install ingress-nginx ingress-nginx --repo https://kubernetes.github.io/ingress-nginx -n ingress-nginx --create-namespace --wait',
      )
      await sender.sh(`${web}; kubectl create ingress web --class=nginx --rule='shop.test/*=web:80'; sleep 10`)
      const { differences, values } = await share(sender)
      expect([differences, values]).toEqual([[], { replaced: [], programs: [] }])
    },
  )

  it('retries what a webhook refuses while it starts', async () => {
    const policy = `kubectl apply -f - <<'END'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: absent}
webhooks:
  - {name: absent.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {name: none, namespace: default}},
     rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [configmaps]}]}
END`
    const run = await runOf(policy, 'sleep 3; { sleep 9; kubectl delete validatingwebhookconfiguration absent; } &')
    const [command = ''] = write('apply', [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'late' } }])
    expect(await run.sh(command)).toMatch(/failed calling webhook.*configmap\/late created/s)
  })

  it('names no file of a database that only has another password', async () => {
    const pods = [
      ['postgres', 'POSTGRES_PASSWORD', '/var/lib/postgresql'],
      ['mysql', 'MYSQL_ROOT_PASSWORD', '/var/lib/mysql'],
    ].map(([name, variable, mountPath]) => {
      const env = [{ name: variable, value: 'tide-table-77' }]
      const containers = [{ name, image: name, env, volumeMounts: [{ name, mountPath }] }]
      const spec = { nodeName: 'worker-1', containers, volumes: [{ name, hostPath: { path: `/mnt/${name}` } }] }
      return `kubectl run ${name} --image=${name} --overrides='${JSON.stringify({ spec })}'`
    })
    expect((await share(await runOf(...pods, 'sleep 90'))).differences).toEqual([])
  })

  it('names a built image, an edit on a node, and what fails without them', async () => {
    const sender = await runOf(
      "mkdir app; printf 'FROM nginx\\nCOPY Dockerfile /\\n' > app/Dockerfile; docker build -t mine:1 app",
      'ssh worker-1 "echo hello | sudo tee /etc/motd"; ssh control-plane sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp',
      'sleep 30; kubectl run waits --image=nginx; sleep 60',
    )
    const { differences } = await share(sender)
    expect(differences).toEqual(
      expect.arrayContaining([
        { type: 'readiness', name: 'Pod default/waits', sender: 0, receiver: 1 },
        expect.objectContaining({ type: 'missing-problem' }),
        { type: 'built-images', names: ['mine:1'] },
        {
          type: 'machine-files',
          names: ['control-plane:/etc/kubernetes/manifests/kube-scheduler.yaml', 'worker-1:/etc/motd'],
        },
      ]),
    )
  })

  it('keeps a pod that started before its key was removed and before its database was stopped', async () => {
    const wait = { name: 'wait', image: 'busybox', command: ['sh', '-c', 'until nc -z db 6379; do sleep 2; done'] }
    const sender = await runOf(
      'kubectl create deployment db --image=redis:7; kubectl expose deployment db --port=6379',
      'kubectl create secret generic web --from-literal=user=web --from-literal=password=tide-table-77',
      'kubectl create deployment web --image=nginx; kubectl set env deployment/web --from=secret/web',
      `kubectl patch deployment web -p '${JSON.stringify({ spec: { template: { spec: { initContainers: [wait] } } } })}'`,
      `sleep 60; kubectl patch secret web -p '{"data":{"password":null}}'`,
      'kubectl scale deployment db --replicas=0; sleep 40',
    )
    const shared = await share(sender)
    expect(shared.differences).toEqual([{ type: 'deleted-config', names: ['Secret default/web'] }])
    const listing = 'kubectl get secret web -o jsonpath={.data}; kubectl get deployments --no-headers | cut -c1-12'
    expect(await (await receive(shared)).sh(listing)).toBe(await sender.sh(listing))
  })

  it('names only the commands that wrote to a container', async () => {
    const sender = await runOf(
      web,
      'kubectl create deployment mysql --image=mysql:no-such-tag; kubectl label deployment web redis-cli=no',
      'kubectl run a --rm -i --restart=Never --image=busybox -- wget -qO- -T2 web',
      "kubectl apply -f - <<'END'\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: seed}\ndata:\n  seed.sh: |\n    mysql -e 'select 1'\nEND",
      'curl -s -X GET worker-1:1',
      'curl -sd note=1 worker-1:1',
      'sleep 30',
    )
    expect((await share(sender)).differences).toEqual([{ type: 'container-data', names: ['curl …'] }])
  })

  it('names a script that wrote to a container', async () => {
    const sender = await runOf(
      web,
      'echo kubectl label deployment web tier=front > label.sh; bash label.sh',
      'c=exec; echo "kubectl $c deploy/web -- touch /note" > seed.sh',
      'bash seed.sh',
    )
    expect((await share(sender)).differences).toEqual([{ type: 'container-data', names: ['bash seed.sh'] }])
  })

  it("keeps a Service's assumed calls, and every setting of the traffic", async () => {
    const sender = await runOf(
      'kubectl create deployment cache --image=redis:7 --replicas=0; kubectl expose deployment cache --port=6379',
      'kubectl create deployment vote --image=myorg/vote:1 --port=8080; kubectl expose deployment vote --port=8080',
      'kubectl annotate service vote wheelhouse/calls=cache; sleep 30',
    )
    // A new setting is a type error here until it is listed.
    const traffic: Required<Omit<TrafficFault, 'elapsedMs'>> = {
      ...{ type: 'traffic', target: 'service/default/vote', perSecond: 2, port: 8080 },
      ...{ host: 'vote.example', path: '/ballot', service: 'vote', skipsDns: true, everyRoute: true },
      ...{ shape: 'ramp', cpuMs: 2, costs: { 'default/vote': 3 } },
    }
    await sender.api.chaos(traffic)
    await sender.advance(10_000)
    const shared = await share(sender)
    expect(shared.differences).toEqual([])
    const receiver = await receive(shared)
    expect(receiver.api.trafficFlows.map(({ fault }) => fault)).toEqual([traffic])
    // The ramp goes on where it was.
    expect(receiver.api.inputs.findLast(({ type }) => type === 'chaos')).toMatchObject({ fault: { elapsedMs: 10_000 } })
    expect(await receiver.sh('kubectl get service vote -o yaml')).toContain('wheelhouse/calls: cache')
    const request =
      "kubectl run c -qi --rm --restart=Never --image=curlimages/curl -- curl -so /dev/null -w '%{http_code}' vote:8080"
    expect(await receiver.sh(request)).toBe(await sender.sh(request))
  })

  it('holds only the ticked files and values, and can be shared again', async () => {
    const sender = await runOf(
      'kubectl create namespace shop; kubectl config set-context --current --namespace=shop',
      "kubectl create secret generic db --from-literal=user=purser --from-literal=region=north-quay --from-literal=password=$'tide-table-77\\n'",
      "echo 'echo ahoy' > run.sh; chmod +x run.sh; echo private > notes.txt",
    )
    await sender.api.submit({ type: 'image', name: 'shop/api:2', labels: { 'wheelhouse/port': '8080' } })
    const shared = await share(sender, ['run.sh'], ['purser'])
    expect(shared.values.replaced.map(({ places }) => places.map(({ field }) => field))).toEqual([
      ['password'],
      ['region'],
    ])
    const again = await share(await receive(shared), ['run.sh'], ['purser'])
    expect(again.differences).toEqual([])
    expect(again.recording.inputs).toContainEqual(expect.objectContaining({ name: 'docker.io/shop/api:2' }))
    const receiver = await receive(again)
    const values = `kubectl get secret db -o go-template='{{range .data}}[{{base64decode .}}]{{end}}'`
    expect(await receiver.sh(`./run.sh; cat notes.txt; ${values}`)).toMatch(
      /^ahoy\n.*No such file.*\n\[sample\d+\n\]\[hidden_\d+\]\[purser\]$/,
    )
  })
})
