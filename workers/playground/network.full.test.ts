// The network as a user meets it: one cluster is taken apart step by step, and then gets other plugins.
import { beforeAll, describe, expect, it } from 'vitest'
import { TestRun } from './saved/testing/test-run.ts'

const welcome = '<title>Welcome to nginx!</title>'
const timedOut = 'wget: download timed out'
const github = 'https://raw.githubusercontent.com'

let run: TestRun

const on = (node: string): string => `--overrides='{"spec":{"nodeName":"${node}"}}'`
const get = (pod: string, target: string): Promise<string> =>
  run.sh(`kubectl exec ${pod} -- wget -qO- -T 2 ${target} 2>&1 | grep -E '<title|wget'`)
const curl = (target: string): Promise<string> =>
  run.sh(`curl -sS -m 2 ${target} 2>&1 | grep -oE '<title.*|curl: \\([0-9]+\\)'`)
const apply = (apiVersion: string, kind: string, spec: object, namespace = 'default'): Promise<string> =>
  run.sh(
    `echo '${JSON.stringify({ apiVersion, kind, metadata: { name: 'one', namespace }, spec })}' | kubectl apply -f -`,
  )
const edit = (configMap: string, script: string): Promise<string> =>
  run.sh(`kubectl -n kube-system get cm ${configMap} -o yaml | sed '${script}' | kubectl replace -f -`)

/** `web` and `near` run on worker-1, `far` on the control plane. */
const startPods = (): Promise<string> =>
  run.sh(
    `kubectl run web --image=nginx ${on('worker-1')}; kubectl run near --image=busybox ${on('worker-1')} -- sleep 1d
    kubectl run far --image=busybox ${on('control-plane')} -- sleep 1d; sleep 25`.replace('\n', ';'),
  )

beforeAll(async () => {
  run = await TestRun.start(1)
  await run.sh(
    'kubectl create service nodeport web --tcp=80 --node-port=30080; kubectl set selector service web run=web',
  )
  await startPods()
}, 120_000)

describe('diagnostic tools', { timeout: 120_000 }, () => {
  it.each([
    [
      'kubectl exec far -- ifconfig eth0',
      /^eth0 +Link encap:Ethernet .*\n +inet addr:10\.244\.0\.\d+ +Bcast:10\.244\.0\.255 +Mask:255\.255\.255\.0\n/,
    ],
    [
      'ssh worker-1 ifconfig lo',
      /^lo: flags=73<UP,LOOPBACK,RUNNING> {2}mtu 65536\n {8}inet 127\.0\.0\.1 {2}netmask 255\.0\.0\.0\n/,
    ],
    ['ssh worker-1 ifconfig eth0 down', /not supported in this simulation\. Use 'ip link'/],
    ['kubectl exec far -- route -n', /^0\.0\.0\.0 +10\.244\.0\.1 +0\.0\.0\.0 +UG +0 +0 +0 eth0$/m],
    ['ssh worker-1 netstat -r', /^default +192\.168\.1\.1 +0\.0\.0\.0 +UG +0 0 +0 eth0$/m],
    ['kubectl exec web -- sh -c ifconfig', /ifconfig: not found/],
    [
      'ssh worker-1 host web.default.svc.cluster.local 10.96.0.10',
      /^web\.default\.svc\.cluster\.local has address 10\./m,
    ],
    ['host nowhere.invalid', /^Host nowhere\.invalid not found: 3\(NXDOMAIN\)/],
    [
      'kubectl exec far -- traceroute -nq1 $(kubectl get pod web -o jsonpath={.status.podIP})',
      /\n 1 {2}10\.244\.0\.1 .* ms\n 2 {2}\*\n 3 {2}192\.168\.1\.101 .* ms\n 4 {2}10\.244\.1\.\d+ .* ms\n?$/,
    ],
    [
      'kubectl exec near -- traceroute -nq1 $(kubectl get pod web -o jsonpath={.status.podIP})',
      /packets\n 1 {2}10\.244\.1\.\d+ .* ms\n?$/,
    ],
    ['ssh worker-1 traceroute -nq1 192.168.1.77', /packets\n 1 {2}192\.168\.1\.101 .* ms !H\n?$/],
    ['curl -sS --interface eth0 worker-1:30080', /Welcome to nginx/],
    ['curl -sS --interface eth9 worker-1:30080', /^curl: \(45\) Couldn't bind to 'eth9'/],
    ['curl -sS --interface lo worker-1:30080', /^curl: \(45\) .* not supported/],
  ])('%s', async (command, output) => {
    expect(await run.sh(command)).toMatch(output)
  })
})

describe('the default network', { timeout: 120_000 }, () => {
  it('needs br_netfilter only for a Service between pods of one bridge', async () => {
    await run.sh('ssh worker-1 modprobe -r br_netfilter; ip=$(kubectl get svc web -o jsonpath={.spec.clusterIP})')
    expect(await get('near', '$ip')).toBe(timedOut)
    expect(await get('near', '$(kubectl get pod web -o jsonpath={.status.podIP})')).toBe(welcome)
    expect(await get('far', '$ip')).toBe(welcome)
    await run.sh('ssh worker-1 modprobe br_netfilter')
    expect(await get('near', '$ip')).toBe(welcome)
  })

  it('needs forwarding for everything but the node itself and the bridge', async () => {
    await run.sh('ssh worker-1 sysctl -w net.ipv4.ip_forward=0')
    expect([await get('far', '$ip'), await curl('worker-1:30080')]).toEqual([timedOut, 'curl: (28)'])
    expect(await run.sh('ssh worker-1 curl -s $ip')).toContain(welcome)
    await run.sh('ssh worker-1 sysctl -w net.ipv4.ip_forward=1')
  })

  it('loses Services with the nat table, until it is restored or kube-proxy detects the missing canary', async () => {
    await run.sh("ssh worker-1 'iptables-save > rules; iptables -t nat -F'; sleep 40")
    expect([await curl('worker-1:30080'), await curl('control-plane:30080')]).toEqual(['curl: (7)', welcome])
    expect(
      await run.sh(`ssh worker-1 'iptables-restore rules; iptables-save | grep ^-A > a; grep ^-A rules | diff - a'`),
    ).toBe('')
    expect(await curl('worker-1:30080')).toBe(welcome)
    await run.sh("ssh worker-1 'iptables -t nat -F; iptables -t mangle -X'; sleep 31")
    expect(await curl('worker-1:30080')).toBe(welcome)
  })

  it('follows the rules and routes of a user, also after a checkpoint', async () => {
    expect(await run.sh('ssh worker-1 iptables -A INPUT --dport 22 -j DROP')).toContain('unknown option "--dport"')
    expect(await run.sh('ssh worker-1 iptables -A INPUT -m limit')).toContain("the match 'limit' is not supported")
    await run.sh(
      "ssh worker-1 'iptables -I FORWARD -s 10.244.0.0/16 -p tcp --dport http -j REJECT; ip route add blackhole 8.8.4.4'",
    )
    run = await TestRun.restore(await run.api.recording())
    await run.sh('sleep 20')
    expect(await get('far', 'web')).toContain('Connection refused')
    expect(await run.sh('ssh worker-1 iptables -S FORWARD')).toContain(
      '-A FORWARD -s 10.244.0.0/16 -p tcp -m tcp --dport 80 -j REJECT --reject-with icmp-port-unreachable',
    )
    expect(await run.sh('ssh worker-1 ping -c1 8.8.4.4')).toContain('Network is unreachable')
    await run.sh('ssh worker-1 iptables -D FORWARD -s 10.244.0.0/16 -p tcp --dport 80 -j REJECT')
    expect(await get('far', 'web')).toBe(welcome)
  })

  it('distinguishes UDP from TCP, and loopback from other addresses', async () => {
    await run.sh('kubectl expose pod web --name=udp --port=80 --protocol=UDP; sleep 2')
    expect(await get('far', 'udp')).toBe(timedOut)
    expect(await run.sh('ssh worker-1 curl -s localhost:10248/healthz')).toBe('ok')
    expect(await curl('worker-1:10248/healthz')).toBe('curl: (7)')
  })

  it.each([
    [
      'nftables',
      'nft list map ip kube-proxy service-nodeports',
      /tcp \. 30080 : goto external-\w{8}-default\/web\/tcp/,
    ],
    [
      'ipvs',
      'apt-get install -y ipvsadm; ipvsadm -Ln',
      /TCP +192\.168\.1\.101:30080 rr\n +-> 10\.244\.\d+\.\d+:80 +Masq/,
    ],
    ['iptables', 'iptables-save; ip link; nft list tables', /^(?![\s\S]*(kube-ipvs0|ip kube-proxy))[\s\S]*KUBE-SVC-/],
  ])('serves Services in %s mode', async (mode, command, listing) => {
    await edit('kube-proxy', `s/^    mode: .*/    mode: ${mode}/`)
    await run.sh('kubectl -n kube-system delete pod -l k8s-app=kube-proxy; sleep 8')
    expect(await run.sh(`ssh worker-1 '${command}'`)).toMatch(listing)
    expect([await get('far', 'web'), await get('near', 'web'), await curl('control-plane:30080')]).toEqual([
      welcome,
      welcome,
      welcome,
    ])
  })

  it('resolves public names and aliases, and CoreDNS exits if it forwards to itself', async () => {
    await run.sh('kubectl create service externalname alias --external-name web.default.svc.cluster.local')
    expect(await get('far', 'alias')).toBe(welcome)
    expect(await run.sh('kubectl exec far -- nslookup github.com')).toMatch(/^Name:\tgithub\.com$/m)
    const restart = 'kubectl -n kube-system delete pod -l k8s-app=kube-dns; sleep 10'
    await edit('coredns', 's#forward . /etc/resolv.conf#forward . 127.0.0.1#')
    expect(await run.sh(`${restart}; kubectl -n kube-system logs -l k8s-app=kube-dns`)).toContain(
      '[FATAL] plugin/loop: Loop',
    )
    await edit('coredns', 's#forward . 127.0.0.1#forward . 1.1.1.1#')
    await run.sh(restart)
    expect(await get('far', 'web')).toBe(welcome)
  })
})

describe('another plugin', { timeout: 120_000 }, () => {
  // The pods go last, or their replacements could still get addresses from the old plugin.
  const removePlugin = (): Promise<string> =>
    run.sh(
      'for node in control-plane worker-1; do ssh $node "rm /etc/cni/net.d/*; ip link delete cni0; ip link delete flannel.1"; done; kubectl delete pods -A --field-selector=spec.hostNetwork=false --now --wait=false; sleep 15',
    )

  it('flannel needs the right pod CIDR, carries pods through VXLAN, and ignores policies', async () => {
    await removePlugin()
    expect(await run.sh('kubectl get node worker-1')).toContain('NotReady')
    const url = 'https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml'
    await run.sh(`curl -sL ${url} > flannel.yml; sed s/10.244/10.9/ flannel.yml | kubectl apply -f -; sleep 15`)
    expect(await run.sh('kubectl -n kube-flannel logs -l app=flannel')).toMatch(
      /subnet "10\.9\.0\.0\/16" .* doesn't contain "10\.244\.\d\.0\/24" PodCIDR/,
    )
    await run.sh('kubectl apply -f flannel.yml; kubectl -n kube-flannel delete pods --all --now; sleep 20')
    await startPods()
    await apply('networking.k8s.io/v1', 'NetworkPolicy', { podSelector: { matchLabels: { run: 'web' } } })
    await run.sh('sleep 5; ip=$(kubectl get pod web -o jsonpath={.status.podIP})')
    expect([await get('far', 'web'), await curl('control-plane:30080')]).toEqual([welcome, welcome])
    await run.sh('ssh worker-1 iptables -A INPUT -p udp --dport 8472 -j DROP')
    expect([await get('far', '$ip'), await get('near', '$ip')]).toEqual([timedOut, welcome])
    await run.sh('ssh worker-1 iptables -D INPUT -p udp --dport 8472 -j DROP')
  })

  it('MetalLB assigns an address, which works once it is advertised', async () => {
    await run.sh(`kubectl apply -f ${github}/metallb/metallb/v0.15.2/config/manifests/metallb-native.yaml; sleep 20`)
    await apply('metallb.io/v1beta1', 'IPAddressPool', { addresses: ['192.168.1.240-192.168.1.250'] }, 'metallb-system')
    await run.sh(`kubectl patch service web -p '{"spec":{"type":"LoadBalancer"}}'; sleep 3`)
    expect(await run.sh('kubectl get service web')).toContain('192.168.1.240')
    expect(await curl('192.168.1.240')).toBe('curl: (28)')
    await apply('metallb.io/v1beta1', 'L2Advertisement', {}, 'metallb-system')
    await run.sh('sleep 2')
    expect(await curl('192.168.1.240')).toBe(welcome)
  })

  it('Calico, from its operator, checks the pool and enforces policies', async () => {
    await run.sh('kubectl delete -f flannel.yml --wait=false; kubectl -n metallb-system delete deploy,ds --all')
    await removePlugin()
    const manifests = `${github}/projectcalico/calico/v3.31.3/manifests`
    await run.sh(
      `kubectl create -f ${manifests}/tigera-operator.yaml; sleep 10; kubectl create -f ${manifests}/custom-resources.yaml; sleep 2`,
    )
    expect(await run.sh('kubectl get tigerastatus')).toMatch(/^calico +False +False +True/m)
    await run.sh(`curl -sL ${manifests}/custom-resources.yaml | sed s/192.168/10.244/ | kubectl replace -f -; sleep 40`)
    expect(await run.sh('kubectl get tigerastatus')).toMatch(/^calico +True/m)
    await startPods()
    expect([await get('far', 'web'), await get('near', 'web')]).toEqual([timedOut, timedOut])
    await run.sh('kubectl delete networkpolicy one')
    expect(await get('far', 'web')).toBe(welcome)
  })

  it("Calico's combined binary reports the health of calico-node", async () => {
    const calico = (args: string): Promise<string> =>
      run.sh(`kubectl -n calico-system exec ds/calico-node -c calico-node -- calico component ${args}; echo "[$?]"`)
    expect(await calico('node health --felix-ready --bird-ready')).toMatch(/^\[0\]/)
    expect(await calico('kube-controllers kube-controllers-health -r')).toMatch(/not ready.*\[1\]/s)
    expect(await calico('typha')).toMatch(/is not supported in this simulation.*\[1\]/s)
  })
})
