(
  set -e
  if pveversion | grep -qE '^pve-manager/([0-8]|9\.0)\.'; then
    echo 'This host needs Proxmox VE 9.1 or later.'; exit 1
  fi
  set -- proxmox-ve_9.*.iso
  if [ $# -gt 1 ] || [ ! -f "$1" ]; then
    echo 'This directory needs exactly one ISO of Proxmox VE 9.'; exit 1
  fi
  sed 's/PMX1/PMX2/; s/192.0.2.11/192.0.2.12/; s/bc2411000011/bc2411000012/' answer-pmx1.toml > answer-pmx2.toml
  apt install -y proxmox-auto-install-assistant xorriso
  for n in 1 2; do
    proxmox-auto-install-assistant validate-answer answer-pmx$n.toml
    proxmox-auto-install-assistant prepare-iso "$1" \
      --fetch-from iso --answer-file answer-pmx$n.toml \
      --output /var/lib/vz/template/iso/pmx$n.iso
  done
)
