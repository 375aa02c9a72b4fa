facts=$(podman image exists "report:$VERSION" && podman run --rm "report:$VERSION" sh -c 'echo "version=$(cat /app/VERSION) trace=$TRACE"; echo "uid=$(id -u)"; ls /app')
grep -qx "version=$VERSION trace=" <<< "$facts"
check 'The image is the release stage with the right version' '이미지가 올바른 버전의 release 스테이지입니다' 2
grep -qx uid=10001 <<< "$facts"
check 'It runs as user 10001' '사용자 10001로 실행됩니다' 1
copy=/var/tmp/.report.tar
rm -f $copy
grep -qx report.sh <<< "$facts" && ! grep -q signing.key <<< "$facts" && podman save -o $copy "report:$VERSION" && layers_lack $copy 'not for customers'
check 'It has the application, without the key in any layer' '애플리케이션이 있고 어느 레이어에도 키가 없습니다' 2
listing=$(tar -tf /opt/answers/report.tar)
id=$(podman image inspect -f '{{.Id}}' "report:$VERSION")
[ -n "$id" ] && grep -q oci-layout <<< "$listing" && grep -q "${id#sha256:}" <<< "$listing"
check 'The OCI archive contains this image' 'OCI 아카이브에 이 이미지가 들어 있습니다' 1
tar -xOf /opt/answers/report.tar index.json | grep -F "report:$VERSION\""
check 'The image keeps its name in the OCI archive' 'OCI 아카이브에 이미지 이름이 남아 있습니다' 1
grep -x 'not for customers' /opt/build/report/signing.key
check 'The key is still in its directory' '키가 원래 디렉터리에 있습니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
available billing
check 'billing is available' 'billing 디플로이먼트가 사용 가능합니다' 0
