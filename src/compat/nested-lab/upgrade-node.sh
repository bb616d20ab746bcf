apt update
apt full-upgrade
reboot
