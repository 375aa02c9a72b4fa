image=$(field deployment/menu '..image')
[[ $image = *menu:1 && $(field deployment/menu '..imagePullPolicy') = Always ]]
mistake 'That pulls the new page, but the next push to the tag `1` replaces it for good. Give this version its own name.' '새 페이지를 가져오기는 하지만, 태그 `1`에 다시 푸시하면 이 버전은 사라집니다. 이 버전에 고유한 이름을 붙이세요.'
[[ $image = */*:* && $image != *:1 && $image != *:latest ]]
check 'The Deployment names this version of the image' '디플로이먼트에 이 버전의 이미지 지정'
rolled_out menu
eventually 'Its pods run' '파드 실행'
curl -s -m 1 "worker-1:$(field service/menu '..nodePort')" | grep -qi onion
check 'The page offers onion soup' '페이지에 양파 수프 표시'
