echo DiskPressure > /opt/answers/condition.txt
exit
ssh worker-1
sudo -i
systemctl disable --now {{UNIT}}
rm /var/backups/ledger.tar
