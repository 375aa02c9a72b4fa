node_ready worker-1
check 'worker-1 has joined and is Ready' 'worker-1이 조인했고 Ready 상태입니다' 4
rolled_out render 2 && [ "$(nodes_of render)" = 'worker-1 worker-1' ] && responds render
check 'render runs on worker-1' 'render가 worker-1에서 실행됩니다' 2
unchanged deployment/render
check 'The Deployment render is unchanged' 'render 디플로이먼트가 그대로입니다' 0
node_ready worker-1 && [ -z "$(kubectl -n kube-system get secrets --field-selector type=bootstrap.kubernetes.io/token -o name)" ]
check 'No bootstrap token is left after the join' '조인 후 남은 부트스트랩 토큰이 없습니다' 1
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
