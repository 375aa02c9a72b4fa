kubectl get crd websites.example.com
check 'You define the kind Website' 'Website 종류를 정의합니다'
kubectl get website blog
check 'You create the Website blog' 'blog Website를 만듭니다'
fact blog "$(field website/blog .spec.replicas)" pods "$(kubectl get pods -l app=blog -o name | wc -l)"
