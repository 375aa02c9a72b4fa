[ "$(kubectl get pvc pages -o jsonpath='{.status.phase}')" = Bound ]
check 'The claim pages is bound' 'pages 클레임이 바인딩되었습니다'
