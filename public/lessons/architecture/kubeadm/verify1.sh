ssh control-plane test -x /usr/bin/kubeadm && ssh worker-1 test -x /usr/bin/kubeadm
check 'Both machines have kubeadm' '두 머신에 kubeadm 설치'
# systemctl status fails for a service that is not running.
did 'ok (?!laptop)\S+ journalctl(?!.* (-[a-z]*u|--unit)[ =](?!kubelet\b))' || did '(ok|failed) \S+ systemctl status kubelet\S*'
check "Read the kubelet's journal" 'kubelet의 저널 읽기'
fact read
