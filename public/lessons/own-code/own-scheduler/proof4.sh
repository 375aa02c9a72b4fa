! kubectl get pods,nodes -o yaml | grep lesson-check
check 'The test leaves no pod and no taint'
