did 'ok \S+ etcdctl (.* )?del (.* )?/registry/pods/(default/web|\S* --prefix)' && ! kubectl get pod web
check 'You delete the key' '키 지우기'
! ssh worker-1 crictl ps | grep -q web
eventually 'You see what the worker does' '워커가 어떻게 하는지 확인'
