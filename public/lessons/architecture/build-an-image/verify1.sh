did 'ok laptop docker .*(build|tag) .*registry.example.com/menu:1' && docker image inspect registry.example.com/menu:1
check 'You build the image on your laptop' '노트북에 이미지 만들기'
did 'ok laptop docker .*(build|tag) .*registry.example.com/menu:1' 'ok laptop docker (container )?run .*menu:1'
check 'You run a container from it' '그 이미지로 컨테이너 실행'
