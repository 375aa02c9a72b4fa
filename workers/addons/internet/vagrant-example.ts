// A Vagrant project that builds Kubernetes 1.18.4 on CentOS 7, by file name.

export const vagrantExample: Readonly<Record<string, string>> = {
  Vagrantfile: `# One control plane node and three workers. Run: vagrant up
WORKERS = 3
RELEASE = "1.18.4"
# A fixed token, so that the workers' script can name it. Only for a lab.
TOKEN = "123456.1234567890123456"
API_ADDRESS = "192.168.1.10"

Vagrant.configure("2") do |config|
  config.vm.box = "centos/7"
  config.vm.synced_folder ".", "/vagrant", disabled: true

  # These run on every machine, before its own provisioner.
  config.vm.provision "shell", path: "prepare-os.sh", args: WORKERS
  config.vm.provision "shell", path: "install-packages.sh", args: RELEASE

  config.vm.define "m-k8s", primary: true do |machine|
    machine.vm.hostname = "m-k8s"
    machine.vm.network "private_network", ip: API_ADDRESS
    machine.vm.provider "virtualbox" do |box|
      box.cpus = 2
      box.memory = 3072
    end
    machine.vm.provision "shell", path: "init-control-plane.sh", args: [TOKEN, API_ADDRESS]
  end

  (1..WORKERS).each do |number|
    config.vm.define "w#{number}-k8s" do |machine|
      machine.vm.hostname = "w#{number}-k8s"
      machine.vm.network "private_network", ip: "192.168.1.#{100 + number}"
      machine.vm.provider "virtualbox" do |box|
        box.cpus = 1
        box.memory = 2560
      end
      machine.vm.provision "shell", path: "join-worker.sh", args: [TOKEN, API_ADDRESS]
    end
  end
end
`,
  'prepare-os.sh': `#!/bin/bash
# Meets kubeadm's requirements. Argument: the number of workers.
set -e

# This script rewrites system files, so it runs only on the lab's machines.
case "$(hostname)" in
  *-k8s) ;;
  *) echo "prepare-os.sh: the host name must end in -k8s" >&2; exit 1 ;;
esac

# The kubelet does not start with swap on. The second line keeps it off after a reboot.
swapoff -a
sed -i '/ swap /s/^#*/#/' /etc/fstab

# Containers need files of the host that the SELinux policy would deny.
setenforce 0
sed -i 's/^SELINUX=.*/SELINUX=permissive/' /etc/selinux/config

# Traffic between pods crosses a bridge, and must pass kube-proxy's iptables rules there.
modprobe br_netfilter
echo br_netfilter > /etc/modules-load.d/kubernetes.conf
cat > /etc/sysctl.d/kubernetes.conf <<END
net.bridge.bridge-nf-call-iptables = 1
net.bridge.bridge-nf-call-ip6tables = 1
net.ipv4.ip_forward = 1
END
sysctl --system > /dev/null

# The machines find each other by name, and everything else through public DNS.
sed -i '/-k8s$/d' /etc/hosts
echo "192.168.1.10 m-k8s" >> /etc/hosts
for number in $(seq "$1"); do
  echo "192.168.1.$((100 + number)) w$number-k8s" >> /etc/hosts
done
printf 'nameserver %s\\n' 1.1.1.1 8.8.8.8 > /etc/resolv.conf
`,
  'install-packages.sh': `#!/bin/bash
# Installs the container runtime and Kubernetes. Argument: the release.
set -e

cat > /etc/yum.repos.d/kubernetes.repo <<END
[kubernetes]
name=Kubernetes
baseurl=https://packages.cloud.google.com/yum/repos/kubernetes-el7-x86_64
gpgcheck=0
END

yum install -y -q docker "kubelet-$1" "kubeadm-$1" "kubectl-$1"

# The kubelet restarts every few seconds until kubeadm has written its configuration.
systemctl enable --now docker kubelet
`,
  'init-control-plane.sh': `#!/bin/bash
# Starts the control plane and the pod network. Arguments: the token, the API server's address.
set -e

kubeadm init --token "$1" --token-ttl 0 \\
  --pod-network-cidr=172.16.0.0/16 --apiserver-advertise-address="$2"

# kubectl reads the administrator's credentials from ~/.kube/config.
for home in /root /home/vagrant; do
  mkdir -p $home/.kube
  cp /etc/kubernetes/admin.conf $home/.kube/config
done
chown -R vagrant:vagrant /home/vagrant/.kube

# Nodes are NotReady until a network plugin is installed.
kubectl apply -f https://raw.githubusercontent.com/projectcalico/calico/v3.17.1/manifests/calico.yaml
`,
  'join-worker.sh': `#!/bin/bash
# Joins the cluster. Arguments: the token, the API server's address.
set -e

# Outside a lab, verify the cluster's CA with --discovery-token-ca-cert-hash instead.
kubeadm join "$2:6443" --token "$1" --discovery-token-unsafe-skip-ca-verification
`,
}
