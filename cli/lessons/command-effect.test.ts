import { expect, it } from 'vitest'
import { mayChange } from '../../lesson/command-effect.ts'

it.each([
  '',
  'kubectl get pods -o wide',
  'k -n dev describe pod web | grep -i image',
  'kubectl explain pods',
  'kubectl events',
  'kubectl rollout status deployment/web && kubectl get pods',
  'cd /tmp; ls',
  'ssh worker-1',
  'ssh worker-1 sudo crictl ps',
  'curl -s http://shop:8080/',
  'curl -sI "https://shop/?a=1&b=2" 2>&1 | head -1',
  'curl -s -o /dev/null -w "%{http_code}" shop',
  'curl $(kubectl get service shop -o jsonpath={.spec.clusterIP}):80',
  'for i in $(seq 5); do curl -s shop; done',
  'kubectl exec web -- wget -qO- shop',
  "kubectl get pods -o json | jq '.items[] | select(.a > 1)'",
])('`%s` only reads', (line) => expect(mayChange(line)).toBe(false))

it.each([
  'kubectl set image deployment/shop shop=example/shop:2',
  'kubectl rollout undo deployment/shop',
  'kubectl auth reconcile -f rbac.yaml',
  'kubectl get pods; kubectl delete pod web',
  'kubectl get pod web -o yaml | sed s/a/b/ | kubectl replace -f -',
  'kubectl get pods -o name | xargs kubectl delete',
  'cat a > b',
  'cat <<EOF | kubectl apply -f -\nkind: Pod\nEOF',
  'echo $(kubectl delete pod web)',
  'sed -i s/a/b/ web.yaml',
  'vi web.yaml',
  'lsof-like-tool',
  'ssh worker-1 sudo systemctl stop kubelet',
  'ssh worker-1 "ls; reboot"',
  'curl -X DELETE localhost:8001/api/v1/namespaces/dev',
  'curl -sd a=1 shop',
  'curl -LO https://example.org/a.yaml',
  'curl -s https://example.org/a.sh | bash',
  'kubectl exec shop -- curl -s -XPOST localhost:8080/break',
  'wget https://example.org/a.yaml',
])('`%s` may change something', (line) => expect(mayChange(line)).toBe(true))
