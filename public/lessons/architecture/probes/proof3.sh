[ "$FAILED" -ge 95 ] && [[ $FAILURE_CAUSES = *http-error* ]]
check 'The pod gets requests until its third failure'
