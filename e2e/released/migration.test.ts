// One run in two forms: in format 1, and as release 0.2.0 saved it after restoring it. It has a token, copied and renewed
// credentials, flags that were ignored, and the old metrics-server manifest. Never regenerate these files.
import { beforeAll, describe, expect, it } from 'vitest'
import { TestRun } from '../../workers/playground/saved/testing/test-run.ts'
import { fixture } from './outcome.ts'

const etcdctl = 'etcdctl --endpoints https://127.0.0.1:2379 --cacert etcd-ca.crt --cert client.crt --key client.key'
const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml'

describe.each([
  ['de8cba8/saved/credentials.json', 'page'],
  ['12b69d0/saved/from-format-1.json', 'late'],
])('%s', (file, pod) => {
  let run: TestRun
  beforeAll(async () => {
    const migrated = await TestRun.open(JSON.parse(fixture(file)))
    expect(await migrated.sh('kubectl get ns default -o name; sleep 200')).toBe('namespace/default')
    // Nothing is migrated again, so the result has to work by itself.
    run = await TestRun.restore(await migrated.api.recording())
  }, 120_000)

  it.each([
    ['every pod is ready', `kubectl get pods -A --no-headers | grep -vc '1/1 *Running'`, '0'],
    ['a script has not overwritten an edit', `kubectl exec ${pod} -- cat /tmp/w/page`, 'edited'],
    ['a script has not failed', `kubectl get pod ${pod} -o jsonpath={..restartCount}`, '0'],
    ['DNS works', `kubectl exec ${pod} -- nslookup kubernetes.default.svc.cluster.local | grep -c '10.96.0.1$'`, '1'],
    ['metrics arrive', 'sleep 40; kubectl top nodes --no-headers | wc -l', '3'],
    [
      'tokens in a variable, a file and a Secret are valid',
      'for t in $TOKEN $(cat token) $(kubectl get secret token -o jsonpath={.data.token} | base64 -d); do kubectl --token $t auth whoami -o jsonpath={..username}; done',
      'system:serviceaccount:default:robot'.repeat(3),
    ],
    ['a copied kubeconfig works', 'kubectl --kubeconfig mine.conf get ns default -o name', 'namespace/default'],
    ['copied certificates work', `ssh control-plane '${etcdctl} put a b'`, 'OK'],
    [
      'a renewed certificate keeps its expiry',
      'ssh control-plane openssl x509 -noout -enddate -in /etc/kubernetes/pki/apiserver.crt | cut -c1-21,25-',
      'notAfter=Jan  1 00:01 2027 GMT',
    ],
    [
      'a copied manifest works',
      `ssh control-plane 'rm ${manifest}; sleep 30; cp backup.yaml ${manifest}'; sleep 40; kubectl get ns default -o name`,
      'namespace/default',
    ],
  ])('after migration, %s', async (_, command, output) => {
    expect(await run.sh(command)).toBe(output)
  })
})
