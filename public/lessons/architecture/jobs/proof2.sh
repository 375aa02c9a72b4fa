[ "$(kubectl logs -l job-name=invoices | grep -c 'sent one batch')" = 6 ]
check 'The logs remain'
