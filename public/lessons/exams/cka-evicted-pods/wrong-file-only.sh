echo DiskPressure > /opt/answers/condition.txt
exit
ssh worker-1
sudo -i
rm /var/spool/capture/dump.bin
