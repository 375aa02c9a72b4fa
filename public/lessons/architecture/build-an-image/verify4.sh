grep -qi onion ~/menu/index.html && ran_ok 'docker .*build .*menu:1' && ran_ok 'docker +(image +)?push .*menu:1'
check 'You push the new page under the same tag' '새 페이지를 같은 태그로 푸시합니다'
! same_pods deployment/menu
check 'You replace the pods' '파드를 교체합니다'
rolled_out menu && ! same_pods deployment/menu
eventually 'The new pods run' '새 파드가 실행됩니다'
ran_ok 'curl '
check 'You call the page' '페이지를 호출합니다'
