echo /etc/systemd/system/kubelet.service.d/{{FILE}}.conf > /opt/answers/unit-file.txt
exit
ssh worker-1
sudo -i
rm /etc/systemd/system/kubelet.service.d/{{FILE}}.conf; systemctl daemon-reload; systemctl restart kubelet; sleep 2; journalctl -u kubelet -n 5 --no-pager
sed -i s/cluster-ca.crt/ca.crt/ /var/lib/kubelet/config.yaml; systemctl restart kubelet
exit
exit
ssh control-plane
kubectl uncordon worker-1
