sudo docker build -t greeter:{{VERSION}} /opt/build/greeter
sudo docker save -o /opt/answers/greeter.tar greeter:{{VERSION}}
sudo docker save -o /opt/answers/greeter.tar "$(sudo docker images -q greeter:{{VERSION}})"
