curl -s localhost:2379/v2/keys/color | grep -q red
check 'color is stored through API 2' 'API 2로 color를 저장했습니다'
