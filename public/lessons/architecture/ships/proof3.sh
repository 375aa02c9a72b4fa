sleep 120
ssh worker-1 sudo crictl ps | grep shop
check 'The workers keep their pods running'
