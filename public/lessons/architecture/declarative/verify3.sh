! kubectl apply view-last-applied deployment/shop | grep -q sale:
check 'You apply the file' '파일 적용'
