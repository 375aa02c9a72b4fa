echo DiskPressure > /opt/answers/condition.txt
exit
ssh worker-1
sudo -i
systemctl stop {{UNIT}}; rm /etc/systemd/system/{{UNIT}}.service /etc/systemd/system/*.wants/{{UNIT}}.service; systemctl daemon-reload; truncate -s 0 /var/spool/capture/dump.bin
