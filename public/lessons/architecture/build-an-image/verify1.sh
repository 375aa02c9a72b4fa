docker image inspect registry.example.com/menu:1
check 'The image is on your laptop' '노트북에 이미지를 만듭니다'
ran_ok 'docker +(container +)?run .*menu:1'
check 'You run a container from it' '그 이미지로 컨테이너를 실행합니다'
