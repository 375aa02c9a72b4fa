kubectl describe node worker-1 | grep Pressure
echo DiskPressure > /opt/answers/condition.txt
exit
ssh worker-1
sudo -i
df -h /
du -sh /var/*
grep -r /var/spool /etc/systemd/system
systemctl disable --now {{UNIT}}
rm /var/spool/capture/dump.bin
