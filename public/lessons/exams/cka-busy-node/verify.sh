kubectl top node worker-1
check 'kubectl top works' 'kubectl top이 동작합니다' 2
[ "$(answer memory.txt)" = archiver ]
check 'The answer names the Deployment that uses the most memory' '답안에 메모리를 가장 많이 쓰는 디플로이먼트가 적혀 있습니다' 2
holds "deployment/$BUSY" '.spec.template.spec.containers[0].resources.limits.cpu == "200m"' && rolled_out "$BUSY" 1
check 'The busiest batch Deployment runs with the CPU limit' 'CPU를 가장 많이 쓰는 배치 디플로이먼트가 상한을 적용해 실행됩니다' 2
unchanged deployment/archiver
check 'The Deployment archiver is unchanged' 'archiver 디플로이먼트가 그대로입니다' 0
unchanged deployment/mailer
check 'The Deployment mailer is unchanged' 'mailer 디플로이먼트가 그대로입니다' 0
unchanged deployment/gateway
check 'The Deployment gateway is unchanged' 'gateway 디플로이먼트가 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
! kept "deployment/$BUSY" '.spec.template.spec.containers[0] | .command, .args'
extra_setting "Deployment/$BUSY" 'no longer runs its command' '원래 명령을 더 이상 실행하지 않습니다'
