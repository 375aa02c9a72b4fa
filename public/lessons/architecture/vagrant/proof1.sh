grep -q 'TOKEN = "123456.1234567890123456"' ~/Vagrantfile && ssh m-k8s kubeadm token list | grep -q '^123456.1234567890123456 .*<forever>'
check 'The token of the Vagrantfile never expires'
