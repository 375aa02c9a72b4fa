ctr -n k8s.io images ls -q | grep -qx docker.io/example/shop:1
check "The pod's image is in k8s.io"
ctr tasks pause test && ctr tasks ls | grep -q PAUSED && ctr tasks resume test
check 'A task can be paused and resumed'
