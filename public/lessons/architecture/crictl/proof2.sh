ls /var/log/pods | grep -q kube-apiserver
check 'The logs are under /var/log/pods'
