ssh worker-1 systemctl is-active cri-docker.service
check 'cri-dockerd runs' 'cri-dockerd가 실행 중입니다' 1
ssh worker-1 systemctl is-enabled cri-docker.service cri-docker.socket | grep -qx enabled
check 'cri-dockerd starts at boot' 'cri-dockerd가 부팅할 때 시작됩니다' 1
node_ready worker-1 && [[ $(field node/worker-1 .status.nodeInfo.containerRuntimeVersion) = docker://* ]]
check 'worker-1 is Ready with Docker' 'worker-1이 Docker로 Ready 상태입니다' 3
rolled_out thumbnails 1
check 'thumbnails has a ready pod' 'thumbnails 파드가 준비되었습니다' 1
unchanged deployment/thumbnails
check 'The Deployment thumbnails is unchanged' 'thumbnails 디플로이먼트가 그대로입니다' 0
