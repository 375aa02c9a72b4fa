id=$(docker image inspect -f '{{.Id}}' "greeter:$VERSION")

[ -n "$id" ] && [ "$(docker run --rm "greeter:$VERSION")" = 'hello from greeter' ]
check "The image greeter:$VERSION runs the application" "greeter:$VERSION 이미지가 애플리케이션을 실행합니다" 2
[ -n "$id" ] && tar -tf /opt/answers/greeter.tar | grep "${id#sha256:}"
check 'The archive contains this image' '아카이브에 이 이미지가 들어 있습니다' 1
tar -xOf /opt/answers/greeter.tar manifest.json | grep -F "greeter:$VERSION\""
check 'The image keeps its name in the archive' '아카이브에 이미지 이름이 남아 있습니다' 1
same_files /opt/build/greeter
check 'The source files are unchanged' '소스 파일이 그대로입니다' 0
