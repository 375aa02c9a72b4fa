grep -qi onion ~/menu/index.html && did 'ok laptop docker .*(build|tag) .*registry.example.com/menu:1' 'push registry.example.com/menu:1' && ! kubectl get pods -l app=menu -o jsonpath='{..imageID}' | grep -F "$(docker image inspect registry.example.com/menu:1 | jq -r '.[0].RepoDigests[-1] // "sha256"')"
check 'You push the new page under the same tag' '새 페이지를 같은 태그로 푸시'
did 'push registry.example.com/menu:1' 'create pods default/menu-\S+'
check 'You replace the pods after the push' '푸시한 뒤에 파드 교체'
rolled_out menu && ! same_pods deployment/menu
eventually 'The new pods run' '새 파드 실행'
did 'push registry.example.com/menu:1' 'create pods default/menu-\S+' 'request \S+ 200'
check 'You call the page' '페이지 호출'
built=$(docker image inspect registry.example.com/menu:1 | jq -r '.[0].Created[:19]')
if [[ $(kubectl get pods -l app=menu -o json | jq -r '[.items[].metadata.creationTimestamp] | max') < $built ]]; then fact built later; fi
