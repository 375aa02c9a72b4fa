set -e
mkdir -p /opt/answers
kubectl create namespace "$NS"
k run importer --image=busybox:1.36 --env="STEP=$STEP" -- sh -c 'for n in $(seq 40); do if [ $((n % STEP)) = 0 ]; then echo "ERROR record $n rejected"; else echo "INFO record $n imported"; fi; done; sleep infinity'
k wait pod/importer --for=condition=Ready --timeout=2m
until k logs importer | grep 'record 40'; do sleep 1; done
