[ "$(kubectl exec app -- cat /look/COLOR)" = blue ]
check 'The file says blue' '파일 내용이 blue입니다'
