(
  set -e
  for id in {pmx1} {pmx2} {witness}; do pvesh get /cluster/nextid --vmid $id; done
  for bridge in {lan} {link0} {link1}; do
    if ip link show $bridge 2>/dev/null || grep -rqsw $bridge /etc/network/interfaces*; then
      echo "$bridge already exists"; exit 1
    fi
  done
  ip -br link show {uplink}
  pvesm list {storage} >/dev/null
  echo OK
)
