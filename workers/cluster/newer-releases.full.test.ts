import { expect, it } from 'vitest'
import { simulatedMinor, simulatedVersion } from '../../common/recording/kubernetes-version.ts'
import { simulatedMinors } from '../apimachinery/minor-releases.ts'
import { TestRun } from '../playground/saved/testing/test-run.ts'

it('installs releases that are newer than the API, and says so', async () => {
  const run = await TestRun.start(0)
  const newer = simulatedMinors.filter((minor) => minor > simulatedMinor).reverse()
  expect(newer).not.toEqual([])
  for (const version of newer.map((minor) => `1.${minor}`)) {
    const output = await run.sh(`ssh control-plane 'set -e
curl -fsSL https://pkgs.k8s.io/core:/stable:/v${version}/deb/Release.key >/dev/null
sed -i "s/v1.3./v${version}/" /etc/apt/sources.list.d/kubernetes.list; apt-get update
kubeadm reset -f; apt-get install -y kubeadm kubelet kubectl; kubeadm init
kubectl --kubeconfig /etc/kubernetes/admin.conf version'`)
    expect(output).toContain(`Server Version: v${version}.`)
    expect(output).toContain(`always serves the API of Kubernetes ${simulatedVersion}`)
  }
}, 120_000)
