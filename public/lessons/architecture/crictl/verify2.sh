crictl pods | grep -q stowaway
check 'The pod stowaway exists on the node' '노드에 stowaway 파드가 있습니다'
