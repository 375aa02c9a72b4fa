! kubectl events --for pod/db | grep -qi password
check 'The events do not name the cause'
