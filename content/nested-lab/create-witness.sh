(
  set -eo pipefail
  pvesh get /cluster/nextid --vmid {witness}
  pveam update
  template=$(pveam available --section system | awk '/debian-13-standard_.*_amd64/ { print $2 }' | tail -n 1)
  pveam download local $template
  pct create {witness} local:vztmpl/$template --hostname zeuge --unprivileged 1 --memory 512 \
    --features nesting=1 --rootfs {storage}:4 --nameserver 9.9.9.9 \
    --net0 name=eth0,bridge={lan},ip=192.0.2.20/24,gw=192.0.2.1
  pct start {witness}
  pct exec {witness} -- sh -c 'echo PermitRootLogin yes > /etc/ssh/sshd_config.d/root.conf'
  pct exec {witness} -- systemctl restart ssh
  pct exec {witness} -- passwd
)
