kubectl get deployment controller
check 'You deploy the controller' '컨트롤러를 배포합니다'
holds website/blog '.spec.replicas == 3'
check 'The Website asks for three replicas' 'Website가 레플리카 세 개를 요청합니다'
holds deployment/blog '.metadata.ownerReferences[0].kind == "Website"' && rolled_out blog 3
eventually 'Its Deployment has three ready pods' '그 디플로이먼트의 파드 세 개가 준비됩니다'
fact controller "$(kubectl get pods -l app=controller -o jsonpath='{.items[*].metadata.name}')"
