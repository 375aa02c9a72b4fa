sleep 20
pods=$(kubectl get pods -l app=menu --no-headers)
[[ $pods = *Running* ]]; happened 0
[ -z "$pods" ]; happened 1
[ "$(grep -Ec 'ErrImagePull|ImagePullBackOff' <<<"$pods")" = 2 ]; happened 2
