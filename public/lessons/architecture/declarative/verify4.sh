replicas=$(field deployment/shop .spec.replicas) && [ "$replicas" != 5 ]
mistake 'That overwrote the five replicas. Use `--server-side`, without `--force-conflicts`.' '레플리카 다섯 개를 덮어썼습니다. `--force-conflicts` 없이 `--server-side`로 적용하세요.'
did '(refused )?update deployments default/shop (409 )?server-side'
check 'You apply the file on the server side' '서버 사이드로 파일 적용'
fact applied
