docker image inspect registry.example.com/menu:1
check 'The image is on your laptop' '노트북에 이미지 만들기'
did 'ok laptop docker (container )?run .*menu:1'
check 'You run a container from it' '그 이미지로 컨테이너 실행'
