set -e
sudo apt-get update -qq
sudo apt-get install -qq -y docker.io
# Joining the group docker would take a new login.
sudo chown user /var/run/docker.sock
mkdir -p ~/menu
echo 'Today: tomato soup' > ~/menu/index.html
printf 'FROM nginx:1.29\nCOPY index.html /usr/share/nginx/html/\n' > ~/menu/Dockerfile
docker login -u learner -p practice registry.example.com
