holds pod/vault 'any(.spec.ephemeralContainers[]; .name == "inspect" and (.image | endswith("busybox:1.36")))'
check 'The pod has the container inspect' '파드에 inspect 컨테이너가 있습니다' 2
[ "$(answer vault-port.txt)" = "$PORT" ]
check 'The file has the port' '파일에 포트가 적혀 있습니다' 2
serving vault | grep -qx vault && inside billing curl -fsm 2 vault
check 'The Service answers' '서비스가 응답합니다' 2
[ "$(field pod/vault '.status.containerStatuses[0].containerID')" = "$(cat /var/lib/vault-container)" ]
check 'The application was not restarted' '애플리케이션이 재시작되지 않았습니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
