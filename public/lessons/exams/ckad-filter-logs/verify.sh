[ "$(cat /opt/answers/errors.log)" = "$(for n in $(seq "$STEP" "$STEP" 40); do echo "ERROR record $n rejected"; done)" ]
check 'The file has exactly the lines with ERROR' '파일에 ERROR가 있는 줄만 모두 들어 있습니다' 1
unchanged pod/importer
check 'The pod importer is unchanged' 'importer 파드가 그대로입니다' 0
