! crictl pods | grep -q stowaway
check 'The stowaway is gone' 'stowaway가 사라졌습니다'
