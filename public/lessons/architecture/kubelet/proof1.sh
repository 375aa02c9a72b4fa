! kubectl get --raw /livez --request-timeout=1s && [ "$FAILED" -lt 50 ]
check 'The restart takes seconds, without the API server'
