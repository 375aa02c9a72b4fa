// The add-ons that guides install. All tests share one cluster.
import { afterAll, expect, it } from 'vitest'
import { createCluster } from '../../cli/node-sdk.ts'

const cluster = await createCluster({ nodes: 2 })
afterAll(() => cluster.close())

async function sh(script: string): Promise<string> {
  const { stdout, stderr } = await cluster.exec(script)
  return stdout + stderr
}
const apply = (...items: object[]) =>
  sh(`kubectl apply -f - <<'END'\n${JSON.stringify({ apiVersion: 'v1', kind: 'List', items })}\nEND\nsleep 10`)

it('shares an NFS export between nodes', async () => {
  const writer = (name: string, nodeName: string, path = '/srv/share') => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: {
      nodeName,
      restartPolicy: 'Never',
      volumes: [{ name: 'v', nfs: { server: 'control-plane', path } }],
      containers: [
        {
          name: 'c',
          image: 'busybox',
          command: ['sh', '-c', `for i in $(seq 20); do echo ${name} >> /v/log; sleep 0.3; done; touch /v/${name}`],
          volumeMounts: [{ name: 'v', mountPath: '/v' }],
        },
      ],
    },
  })
  await sh(`ssh control-plane 'apt-get install -y nfs-kernel-server; mkdir -p /srv/share /srv/closed; chmod 777 /srv/share
    touch /srv/share/log; printf "/srv/%s 192.168.1.0/24(rw,sync)\\n" share closed >> /etc/exports
    systemctl restart nfs-kernel-server'`)
  await apply(writer('a', 'worker-1'), writer('b', 'worker-2'))
  expect(await sh('kubectl describe pod a')).toContain('you might need a /sbin/mount.<type> helper program')
  await sh('for node in worker-1 worker-2; do ssh $node apt-get install -y nfs-common; done')
  expect(await sh('ssh worker-1 showmount -e control-plane')).toContain('\n/srv/share 192.168.1.0/24\n')
  await apply(writer('c', 'worker-1', '/srv/closed'), writer('d', 'worker-1', '/etc'))
  expect(await sh("sleep 30; ssh control-plane 'sort /srv/share/log | uniq -c; stat -c %u /srv/share/a'")).toMatch(
    /^ +20 a\n +20 b\n65534\n$/,
  )
  expect(await sh('kubectl logs c')).toContain('Read-only file system')
  expect(await sh('kubectl describe pod d')).toContain('access denied by server while mounting control-plane:/etc')
  expect(
    await sh('kubectl delete pods --all >/dev/null; sleep 9; ssh worker-2 ls /var/lib/kubelet/plugins/*/nfs'),
  ).not.toContain('share')
})

it('serves an Ingress with Traefik, and with a certificate from a CA of cert-manager', async () => {
  const object = (kind: string, name: string, spec: object) => ({
    apiVersion: 'cert-manager.io/v1',
    kind,
    metadata: { name },
    spec,
  })
  await sh(`kubectl apply -f https://github.com/cert-manager/cert-manager/releases/download/v1.19.1/cert-manager.yaml
    helm install edge oci://ghcr.io/traefik/helm/traefik --wait --set service.type=NodePort \
      --set ports.web.nodePort=30080,ports.websecure.nodePort=30443,providers.kubernetesIngress.allowExternalNameServices=true
    kubectl run tea --image=hashicorp/http-echo --port=5678 --expose -- -text=green
    kubectl create service externalname hop --external-name tea.default.svc.cluster.local
    kubectl create ingress menu --annotation=cert-manager.io/issuer=ca \
      --rule='cafe.test/tea*=tea:5678,tls=cafe' --rule='cafe.test/tea/none=none:80' --rule='cafe.test/hop=hop:5678'`)
  await apply(
    object('ClusterIssuer', 'self', { selfSigned: {} }),
    object('Certificate', 'root', {
      isCA: true,
      commonName: 'root',
      secretName: 'root',
      issuerRef: { name: 'self', kind: 'ClusterIssuer' },
    }),
    object('Issuer', 'ca', { ca: { secretName: 'root' } }),
    object('Issuer', 'public', { acme: {} }),
  )
  expect(await sh('sleep 10; kubectl get issuers,certificates --no-headers')).toMatch(
    /ca +True.*\n.*public +False.*\n.*cafe +True.*\n.*root +True/,
  )
  expect(await sh('for path in teapot hop coffee; do curl -s -H Host:cafe.test worker-1:30080/$path; done')).toBe(
    'green\ngreen\n404 page not found\n',
  )
  expect(await sh('kubectl logs deploy/edge-traefik')).toContain('error="service not found" ingress=menu')
  const secure = 'curl -sS --connect-to ::worker-1:30443 https://cafe.test/tea'
  expect(
    await sh(
      String.raw`kubectl get secret root -o jsonpath='{.data.ca\.crt}' | base64 -d > ca.crt; ${secure} --cacert ca.crt`,
    ),
  ).toBe('green\n')
  expect(await sh(secure)).toContain('SSL certificate problem')

  const written = await sh(
    `kubectl get certificaterequest/cafe-1 secret/cafe certificate/cafe -o jsonpath='{.items[*].metadata.resourceVersion}'`,
  )
  const [request = 0, secret = 0, certificate = 0] = written.split(' ').map(Number)
  expect([request < secret, secret < certificate]).toEqual([true, true])
  expect(await sh(`kubectl get certificaterequest cafe-1 -o jsonpath='{.status.conditions[*].type}'`)).toBe(
    'Approved Ready',
  )

  const requests = 'sleep 5; kubectl get certificaterequests -o name | grep -o "cafe.*"'
  expect(await sh(`kubectl delete secret cafe >/dev/null; ${requests}`)).toBe('cafe-2\n')
  await sh('kubectl annotate ingress menu cert-manager.io/duration=1h cert-manager.io/renew-before=59m')
  expect(await sh(requests)).toBe('cafe-3\n')
  expect(await sh(`sleep 115; ${requests}`)).toBe('cafe-4\n')
})

it('proxies to the name of an ExternalName Service with ingress-nginx', async () => {
  await sh("minikube addons enable ingress; kubectl create ingress far --class=nginx --rule='/*=hop:5678'; sleep 10")
  expect(await sh('curl -s $(minikube ip)')).toBe('green\n')
})
