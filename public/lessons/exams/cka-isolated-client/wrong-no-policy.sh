kubectl -n {{NS}} exec deploy/portal -- cat /etc/resolv.conf | awk '/^nameserver/ { print $2 }' | tee /opt/answers/nameserver.txt
exit
ssh worker-1
sudo -i
sed -i s/{{SERVER}}/10.96.0.10/ /var/lib/kubelet/config.yaml; systemctl restart kubelet
exit
exit
ssh control-plane
kubectl -n {{NS}} rollout restart deployment portal
kubectl -n {{NS}} delete networkpolicy portal
