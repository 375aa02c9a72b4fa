[ "$(answer exit-code.txt)" = "$CODE" ]
check 'The answer has the exit code' '답안에 종료 코드가 적혀 있습니다' 1
[ "$(answer errors.log)" = "ERROR BATCH_SIZE 5000 exceeds $LIMIT ERROR invalid configuration" ]
check 'errors.log has exactly the error lines' 'errors.log에 오류 줄만 정확히 들어 있습니다' 2
rolled_out importer 1 && k logs deployment/importer -c loader | grep 'INFO importing'
check 'Both containers of importer run' 'importer의 두 컨테이너가 모두 실행됩니다' 3
[ "$(k get deployment importer -o jsonpath='{..image} {..command}' | sed -E 's#docker\.io/(library/)?|:latest##g')" = "$(cat /var/tmp/.importer)" ]
check 'The images and commands are unchanged' '이미지와 명령이 그대로입니다' 0
unchanged deployment/billing
check 'The Deployment billing is unchanged' 'billing 디플로이먼트가 그대로입니다' 0
responds billing
check 'billing responds' 'billing이 응답합니다' 0
