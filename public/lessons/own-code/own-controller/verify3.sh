! kubectl get website blog
mistake 'The Website is gone. Delete only its Deployment.' 'Website가 없어졌습니다. 디플로이먼트만 지우세요.'
did 'delete deployments default/blog'
check 'You delete the Deployment blog' 'blog 디플로이먼트를 지웁니다'
if ! available controller; then fact stopped
elif kubectl get deployment blog; then fact restored
else fact missing "$(field website/blog .spec.replicas)"; fi
