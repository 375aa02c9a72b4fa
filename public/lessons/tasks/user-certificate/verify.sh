[ -n "$(kubectl get csr "$PERSON" -o jsonpath='{.status.certificate}')" ]
check 'The certificate is issued' '인증서가 발급되었습니다'
openssl x509 -in ~/"$PERSON.crt" -noout -subject | grep -q "$PERSON" && [ "$(openssl x509 -in ~/"$PERSON.crt")" = "$(field "csr/$PERSON" .status.certificate | base64 -d | openssl x509)" ]
check 'It is saved in your home directory' '홈 디렉터리에 저장되었습니다'
kubectl auth can-i list pods -n default --as="$PERSON" && may_only "$PERSON" 'list pods default'
check 'The user can only list the pods of default' '사용자가 default의 파드 목록만 조회할 수 있습니다' 1
! kubectl auth can-i delete pods -n default --as="$PERSON"
check 'The user cannot delete pods' '사용자가 파드를 삭제할 수 없습니다' 0
NS=default holds rolebindings "any(.items[].subjects // [] | map(.name == \"$PERSON\"); any and (all | not))"
extra_setting "User/$PERSON" 'is not the only subject of its binding' '바인딩에 다른 주체도 들어 있습니다'
