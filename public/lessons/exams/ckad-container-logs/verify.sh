[ "$(grep -c . /opt/answers/errors.log)" = 4 ] && [ "$(grep -oE "ERROR $CODE (api|worker) on dispatch-.*" /opt/answers/errors.log | sort -u | wc -l)" = 4 ]
check 'errors.log has exactly the matching lines' 'errors.log에 해당하는 줄만 모두 있습니다' 3
grep -q 'FATAL labeler-.* QUEUE_URL' /opt/answers/crash.log && ! grep -qE 'INFO|ERROR' /opt/answers/crash.log
check 'crash.log has the last message' 'crash.log에 마지막 메시지가 있습니다' 1
rolled_out labeler && [ "$(inside labeler printenv QUEUE_URL)" = "amqp://$NS/labels" ]
check 'labeler runs with the right setting' 'labeler가 올바른 설정으로 실행됩니다' 2
unchanged deployment/dispatch
check 'The Deployment dispatch is unchanged' 'dispatch 디플로이먼트가 그대로입니다' 0
available dispatch
check 'dispatch is available' 'dispatch 디플로이먼트가 사용 가능합니다' 0
same_pods deployment/dispatch
check 'dispatch was not restarted' 'dispatch가 재시작되지 않았습니다' 0
kept deployment/labeler '.spec.template.spec.containers[] | .command, .args'
check 'labeler keeps its command' 'labeler의 명령이 그대로입니다' 0
