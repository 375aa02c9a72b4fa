// Expected values are the output of `kubeadm config validate` 1.34.3. Where our wording differs, they are the part in common.
import { expect, it } from 'vitest'
import { shellMachine } from '#workers/os/shell/testing/shell-machine.ts'
import { kubeadm } from '../main.ts'

const [cluster, init, join] = ['ClusterConfiguration', 'InitConfiguration', 'JoinConfiguration']
const { machine, run } = shellMachine('debian', { kubeadm })

function validate(kind: string, fields: string) {
  machine.disk.fs.writeFile('/tmp/c.yaml', `apiVersion: kubeadm.k8s.io/v1beta4\nkind: ${kind}\n${fields}\n`)
  return run(['kubeadm', 'config', 'validate', '--config', '/tmp/c.yaml'])
}

it.each([
  [cluster, 'networking: {podSubnet: 10.244.0.0/16}'],
  [
    cluster,
    'networking: {podSubnet: 10.244.0.0/25}\ncontrollerManager: {extraArgs: [{name: node-cidr-mask-size-ipv4, value: "26"}]}',
  ],
  [cluster, 'networking: {serviceSubnet: 10.96.0.0/28}'],
  [cluster, 'controlPlaneEndpoint: lb.example.com:6443'],
  [cluster, 'apiServer: {certSANs: ["*.example.com", 10.0.0.1]}'],
  [cluster, 'etcd: {external: {endpoints: ["http://a:2379"]}}'],
  [cluster, 'etcd: {external: {endpoints: ["a:2379"]}}'],
  [init, 'nodeRegistration: {name: Worker}'],
  [init, 'bootstrapTokens: [{token: abcdef.0123456789abcdef, ttl: 1h}]'],
  [
    join,
    'discovery: {bootstrapToken: {token: abcdef.0123456789abcdef, apiServerEndpoint: "a:6443", caCertHashes: ["sha256:aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"]}}',
  ],
])('accepts the %s %s', async (kind, fields) => {
  expect(await validate(kind, fields)).toEqual({ stdout: 'ok\n', stderr: '', status: 0 })
})

it.each([
  [
    cluster,
    'networking: {podSubnet: 10.244.0.0}',
    'networking.podSubnet: Invalid value: "10.244.0.0": couldn\'t parse subnet',
  ],
  [
    cluster,
    'networking: {podSubnet: 10.244.0.0/25}',
    'networking.podSubnet: Invalid value: "10.244.0.0/25": the size of pod subnet with mask 25 is smaller than the size of node subnet with mask 24',
  ],
  [
    cluster,
    'networking: {podSubnet: 10.244.0.0/25}\ncontrollerManager: {extraArgs: [{name: node-cidr-mask-size, value: "26"}]}',
    'networking.podSubnet: Invalid value: "10.244.0.0/25": the size of pod subnet with mask 25 is smaller than the size of node subnet with mask 24',
  ],
  [
    cluster,
    'networking: {podSubnet: 10.0.0.0/7}',
    'networking.podSubnet: Invalid value: "10.0.0.0/7": pod subnet mask (7) and node-mask (24) difference is greater than 16',
  ],
  [
    cluster,
    'networking: {serviceSubnet: 10.0.0.0/8}',
    'networking.serviceSubnet: Invalid value: "10.0.0.0/8": specified service subnet is too large; for 32-bit addresses, the mask must be >= 12',
  ],
  [
    cluster,
    'networking: {serviceSubnet: 10.96.0.0/29}',
    'networking.serviceSubnet: Invalid value: "10.96.0.0/29": subnet with 8 address(es) is too small, the minimum is 10',
  ],
  [
    cluster,
    'networking: {dnsDomain: Cluster_Local}',
    "networking.dnsDomain: Invalid value: \"Cluster_Local\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.'",
  ],
  [
    cluster,
    'networking: {podCIDR: 10.244.0.0/16}',
    'error unmarshaling configuration schema.GroupVersionKind{Group:"kubeadm.k8s.io", Version:"v1beta4", Kind:"ClusterConfiguration"}: strict decoding error: unknown field "networking.podCIDR"',
  ],
  [
    cluster,
    'controlPlaneEndpoint: https://lb:6443',
    "hostport https://lb:6443: host 'https://lb:6443' must be a valid IP address or a valid RFC-1123 DNS subdomain",
  ],
  [
    cluster,
    'controlPlaneEndpoint: lb:70000',
    'hostport lb:70000: port 70000 must be a valid number between 1 and 65535, inclusive',
  ],
  [cluster, 'certificatesDir: pki', 'certificatesDir: Invalid value: "pki": path is not absolute'],
  [
    cluster,
    'imageRepository: "Bad Repo"',
    'imageRepository: Invalid value: "Bad Repo": invalid image repository format',
  ],
  [
    cluster,
    'apiServer: {certSANs: [a_b]}',
    'altname is not a valid IP address, DNS label or a DNS label with subdomain wildcards',
  ],
  [cluster, 'apiServer: {extraArgs: {v: "2"}}', 'cannot unmarshal object into'],
  [cluster, 'apiServer: {extraArgs: [{name: v, value: 2}]}', 'cannot unmarshal number into'],
  [
    cluster,
    'apiServer: {extraArgs: [{value: x}]}',
    'apiServer.extraArgs: Invalid value: "index 0": argument has no name',
  ],
  [
    cluster,
    'apiServer: {timeoutForControlPlane: 4m}',
    'error unmarshaling configuration schema.GroupVersionKind{Group:"kubeadm.k8s.io", Version:"v1beta4", Kind:"ClusterConfiguration"}: strict decoding error: unknown field "apiServer.timeoutForControlPlane"',
  ],
  [cluster, 'etcd: {local: {dataDir: etcd}}', 'etcd.local.dataDir: Invalid value: "etcd": path is not absolute'],
  [
    cluster,
    'etcd: {local: {}, external: {endpoints: ["https://a:2379"]}}',
    'etcd: Invalid value: "": .Etcd.Local and .Etcd.External are mutually exclusive',
  ],
  [
    cluster,
    'etcd: {external: {endpoints: ["https://a:2379"], certFile: /a}}',
    'etcd.external: Invalid value: "": either both or none of .Etcd.External.CertFile and .Etcd.External.KeyFile must be set',
  ],
  [
    cluster,
    'etcd: {external: {endpoints: ["https://a:2379"], certFile: /a, keyFile: /b}}',
    'etcd.external: Invalid value: "": setting .Etcd.External.CertFile and .Etcd.External.KeyFile requires .Etcd.External.CAFile',
  ],
  [
    cluster,
    'etcd: {external: {endpoints: ["https://a:2379"], caFile: ca.crt}}',
    'etcd.external.caFile: Invalid value: "ca.crt": path is not absolute',
  ],
  [cluster, 'certificateValidityPeriod: 1y', 'duration "1y"'],
  [
    cluster,
    'kubernetesVersion: v1.20.0',
    'this version of kubeadm only supports deploying clusters with the control plane version >=',
  ],
  [cluster, 'kubernetesVersion: 1.34', 'cannot unmarshal number into'],
  [
    init,
    'nodeRegistration: {name: Node_1}',
    "nodeRegistration.name: Invalid value: \"node_1\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.'",
  ],
  [
    init,
    'nodeRegistration: {imagePullPolicy: Sometimes}',
    'nodeRegistration.imagePullPolicy: Invalid value: "Sometimes": invalid pull policy',
  ],
  [
    init,
    'nodeRegistration: {kubeletExtraArgs: [{value: x}]}',
    'nodeRegistration.kubeletExtraArgs: Invalid value: "index 0": argument has no name',
  ],
  [
    init,
    'localAPIEndpoint: {advertiseAddress: 10.0.0.1, bindPort: 70000}',
    'localAPIEndpoint.bindPort: Invalid value: 70000: port number is not valid',
  ],
  [init, 'localAPIEndpoint: {advertiseAddress: 10.0.0.1, bindPort: "6443"}', 'cannot unmarshal string into'],
  [init, 'localAPIEndpoint: {advertiseAddress: master}', 'couldn\'t use "master" as "apiserver-advertise-address"'],
  [
    init,
    'certificateKey: abc',
    'certificateKey: Invalid value: "abc": certificate key decoding error: encoding/hex: odd length hex string',
  ],
  [
    init,
    'certificateKey: abcd',
    'certificateKey: Invalid value: "abcd": invalid certificate key size 2, the key must be an AES key of size 32',
  ],
  [init, 'bootstrapTokens: [{token: abc}]', 'the bootstrap token "abc" was not of the form'],
  [
    init,
    'bootstrapTokens: [{token: abcdef.0123456789abcdef, usages: [all]}]',
    'invalid bootstrap token usage string: all, valid usage options: signing,authentication',
  ],
  [
    init,
    'bootstrapTokens: [{token: abcdef.0123456789abcdef, groups: [admins]}]',
    'bootstrapTokens.0.groups: Invalid value: ["admins"]: bootstrap group "admins" is invalid (must match \\Asystem:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]\\z)',
  ],
  [
    init,
    'bootstrapTokens: [{token: abcdef.0123456789abcdef, usages: [signing], groups: ["system:bootstrappers:a"]}]',
    'bootstrapTokens.0.groups: Invalid value: ["system:bootstrappers:a"]: token groups cannot be specified unless --usages includes "authentication"',
  ],
  [
    join,
    'discovery: {bootstrapToken: {token: abcdef.0123456789abcdef, apiServerEndpoint: "a:6443"}}',
    'discovery.bootstrapToken.caCertHashes: Invalid value: "": using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue',
  ],
  [
    join,
    'discovery: {bootstrapToken: {token: abcdef.0123456789abcdef, unsafeSkipCAVerification: true}}',
    'Required value',
  ],
  [
    join,
    'discovery: {bootstrapToken: {token: abcdef.0123456789abcdef, apiServerEndpoint: a, unsafeSkipCAVerification: true}}',
    'discovery.bootstrapToken.apiServerEndpoint: Invalid value: "a": address a: missing port in address',
  ],
  [
    join,
    'discovery: {bootstrapToken: {token: abc, apiServerEndpoint: "a:6443", unsafeSkipCAVerification: true}}',
    'bootstrap token',
  ],
  [join, 'discovery: {}', 'discovery: Invalid value: "": bootstrapToken or file must be set'],
])('rejects the %s %s', async (kind, fields, message) => {
  const { stderr, status } = await validate(kind, fields)
  expect(stderr).toContain(message)
  expect(status).not.toBe(0)
})
