// Variations on common exercises, with the results of the real tools.
import { nginx, pod, shell } from '../playground/problems/causes/testing/reproduce.ts'
import { testCases } from './testing/test-cases.ts'

const idle = (image: string, fields = ''): string => `image: '${image}', command: [sleep, infinity], ${fields}`
const inMemory = 'volumes: [{name: cache, emptyDir: {medium: Memory}}]'
const httpd = (name: string, added: string): string =>
  pod(name, `image: 'httpd:2.4', securityContext: {capabilities: {drop: [ALL], add: [${added}]}}`)
const postgres = (name: string, tag: string, parameter: string): string =>
  pod(name, `image: 'postgres:${tag}', args: [-c, ${parameter}], env: [{name: POSTGRES_PASSWORD, value: a}]`)
const proxy = (name: string, resolver: string): string =>
  pod(
    name,
    `${nginx}, command: [sh, -c, ${JSON.stringify(
      `echo 'resolver ${resolver}; server { listen 81; location / { set $n kube-dns.kube-system.svc.cluster.local:9153; proxy_pass http://$n; } }' > /etc/nginx/conf.d/a.conf; exec nginx -g 'daemon off;'`,
    )}]`,
  )
const loads = [
  'cat /dev/urandom > /dev/null',
  'cat < /dev/zero > /dev/null',
  'md5sum /dev/zero',
  'dd if=/dev/urandom | gzip > /dev/null',
  'cp /dev/zero /dev/null',
]

testCases(
  {
    'an exec probe expands only literal variables': {
      documents: [
        pod(
          'web',
          `${nginx}, env: [{name: A, value: a}, {name: B, valueFrom: {fieldRef: {fieldPath: metadata.name}}}], readinessProbe: {exec: {command: [test, '$(A)-$(B)-$(C)', '=', 'a--$$(C)']}}`,
        ),
      ],
      check: 'kubectl get pod web',
      output: /web +1\/1/,
    },
    'describe goes on without what a role cannot read': {
      setUp: `kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80; kubectl create configmap web
        kubectl create clusterrole narrow --verb=get,list --resource=services,replicasets,configmaps,nodes,namespaces
        kubectl create clusterrolebinding narrow --clusterrole=narrow --user=narrow`,
      check: `for one in 'service web' replicaset 'node worker-1' 'configmap web' 'namespace default'; do
          kubectl describe $one --as=narrow 2>&1 | grep -E '^(Endpoints|Events|Pods|Error)'; done`,
      output:
        /^Endpoints: +<none>\nPods Status: +error in fetching pods: pods is forbidden.*\nPods: +not authorized\nError.*events is forbidden.*\nError.*resourcequotas is forbidden.*$/,
    },
    'exec and cp into a crashed container fail to upgrade': {
      documents: [pod('app', shell('false'))],
      check: 'kubectl exec app -- ls; kubectl cp app:/etc/passwd passwd',
      output: /^(error: Internal error occurred: unable to upgrade connection: container not found \("app"\)\n?){2}$/,
    },
    'an endless device keeps a core busy': {
      documents: loads.map((load, index) => pod(`load-${index}`, `${shell(load)}, resources: {limits: {cpu: 100m}}`)),
      check: `kubectl get pods --no-headers | grep -c 'Running  *0 '; kubectl exec load-0 -- head -1 /sys/fs/cgroup/cpu.stat`,
      output: /^5\nusage_usec \d{8}$/,
    },
    'a pipeline from an endless device ends with its reader': {
      check: `cat /dev/urandom | tr -dc a-z | fold -w 12 | head -1; cat /dev/urandom | base64 | head -c 9000 | wc -c
        tr -dc 0-9 < /dev/urandom | head -c 500 | wc -c; cat /dev/urandom | od -x | head -1 | wc -w; strings /dev/urandom | head -3 | wc -l`,
      output: /^[a-z]{12}\n9000\n500\n9\n3$/,
    },
    'a Service can have any address of the /12': {
      check: 'kubectl create service clusterip web --tcp=80 --clusterip=10.111.255.1',
      output: /^service\/web created$/,
    },
    'files in memory count against their writer until they are removed': {
      documents: [
        pod(
          'app',
          idle('busybox', 'resources: {limits: {memory: 50Mi}}, volumeMounts: [{name: cache, mountPath: /cache}]'),
          inMemory,
        ),
      ],
      check: `kubectl exec app -- sh -c 'used() { echo $(($(cat /sys/fs/cgroup/memory.current) / 10485760)); }
          fill() { dd if=/dev/zero of=$1 bs=1M count=30 status=none; }
          fill /cache/a; used; rm /cache/a; used; fill /dev/shm/a; used; fill /cache/b' 2>/dev/null
        sleep 15; kubectl get pod app -o jsonpath='{..lastState.terminated.reason}'`,
      output: /^3\n0\n3\nOOMKilled$/,
    },
    'a named time zone needs the database': {
      documents: [
        ...['nginx:1.27', 'nginx:alpine', 'alpine', 'ubuntu'].map((image, index) =>
          pod(`os-${index}`, idle(image, 'env: [{name: TZ, value: Asia/Seoul}]')),
        ),
        pod(
          'os-4',
          idle('busybox', 'volumeMounts: [{name: zone, mountPath: /etc/localtime}]'),
          'volumes: [{name: zone, hostPath: {path: /usr/share/zoneinfo/Asia/Kolkata}}]',
        ),
      ],
      check: `for i in 0 1 2 3 4; do kubectl exec os-$i -- date '+%Z %z'; done
        kubectl exec os-2 -- sh -c 'apk add tzdata > /dev/null; date +%Z'`,
      output: /^KST \+0900\nKST \+0900\nUTC \+0000\nAsia \+0000\nIST \+0530\nKST$/,
    },
    'local time follows daylight saving time': {
      check: `for zone in America/New_York Australia/Sydney Europe/Berlin; do for at in 1772953199 1772953200 1782864000; do
          TZ=$zone date -d @$at '+%H:%M %Z'; done; done | xargs
        TZ=Europe/Berlin touch -d '2026-07-01 12:00' file; TZ=Asia/Seoul stat -c %y file`,
      output:
        /^01:59 EST 03:00 EDT 20:00 EDT 17:59 AEDT 18:00 AEDT 10:00 AEST 07:59 CET 08:00 CET 02:00 CEST\n2026-07-01 19:00:00\.0+ \+0900$/,
    },
    'kubectl asks for a user name if it has no credentials': {
      check: `kubectl config set-context typo --cluster=kubernetes --user=nobody > /dev/null
        kubectl --context=typo get pods < /dev/null; echo me | kubectl --context=typo get --raw /version`,
      output:
        /^Please enter Username: error: EOF\nPlease enter Username: Please enter Password: error: error reading input for Password$/,
    },
    'Alpine has the programs of musl-utils': {
      documents: [pod('box', idle('alpine'))],
      check: `kubectl exec box -- sh -c 'getent hosts kubernetes.default; ldd /bin/sh'`,
      output: /^10\.96\.0\.1 .*\n.*ldd is not supported/,
    },
    'curl and wget take time to start': {
      check: `for get in 'curl -s' 'wget -qO-'; do timeout 1 sh -c "while true; do $get control-plane:1; echo; done" | wc -l; done`,
      output: /^(9\d|1[01]\d)\n(9\d|1[01]\d)$/,
    },
    'dig prints the authority record that it counts': {
      documents: [pod('box', idle('nicolaka/netshoot'))],
      check: 'kubectl exec box -- dig nope.default.svc.cluster.local',
      output: /AUTHORITY: 1.*AUTHORITY SECTION:\ncluster\.local\.\s+30\s+IN\s+SOA/s,
    },
    'httpd goes on as root without SETGID, and exits if it lacks only SETUID': {
      documents: [httpd('none', ''), httpd('group', 'SETGID'), httpd('both', 'SETGID, SETUID')],
      check: `for name in none group both; do kubectl logs $name | grep -oE 'AH021[0-9]+|AH00489' | xargs; done
        kubectl run client --rm -qi --restart=Never --image=curlimages/curl -- curl -s $(kubectl get pod none -o jsonpath={.status.podIP}) 2>/dev/null`,
      output: /^AH02156 AH00489\nAH02162\nAH00489\n.*It works/,
    },
    'nginx looks up its resolver at its start, and a pod has no resolver of Docker': {
      documents: [
        proxy('wrong', 'coredns.kube-system'),
        proxy('right', 'kube-dns.kube-system:53 valid=5s'),
        proxy('docker', '127.0.0.11'),
      ],
      check: `kubectl logs wrong | tail -1
        for name in right docker; do kubectl exec $name -- curl -so /dev/null localhost:81; kubectl logs $name | grep -c 'not be resolved'; done`,
      output: /^.*host not found in resolver "coredns\.kube-system" in \S+\n0\n1$/,
    },
    'PostgreSQL knows only the parameters of its version': {
      documents: [
        postgres('a', '12', 'wal_keep_segments=1'),
        postgres('b', '13', 'wal_keep_segments=1'),
        postgres('c', '13', 'wal_keep_size=1'),
        postgres('d', '12', 'wal_keep_size=1'),
      ],
      check: `for name in a b c d; do kubectl logs $name | grep -c 'unrecognized configuration parameter'; done | xargs`,
      output: /^0 1 0 1$/,
    },
    'exec and logs report a stopped runtime': {
      documents: [pod('web', nginx, 'nodeName: worker-1')],
      check: `(sleep 2; ssh worker-1 systemctl stop containerd) &
        kubectl exec web -- sleep 10 2> /dev/null; echo $?; kubectl exec web -- true; kubectl logs web`,
      output:
        /\n[1-9]\d*\nerror: .*unable to upgrade connection: rpc error: code = Unavailable.*\nunable to retrieve container logs for containerd:\/\/\w+/,
    },
  },
  { seconds: 330, workers: 2 },
)
