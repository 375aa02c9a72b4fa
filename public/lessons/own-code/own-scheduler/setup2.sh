kubectl create clusterrolebinding scheduler --clusterrole=system:kube-scheduler --serviceaccount=default:scheduler
