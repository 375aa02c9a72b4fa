kubectl exec site -c writer -- wget -qO- localhost | grep -q Ahoy
check 'site serves the page that writer wrote' 'site가 writer가 쓴 페이지를 제공합니다'
