/** Packages that the real repositories have and the simulator lacks. */

/** Unsimulated packages that every real Proxmox VE host has installed. The list is in the format of `expandNames`. */
export const PREINSTALLED_PACKAGES = `
  apt bind9-dnsutils bridge-utils ca-certificates ceph-common cifs-utils cron curl dpkg ethtool gdisk
  gnupg grub-* ifupdown2 iproute2 iptables ksm-control-daemon less libpve-* lsof lvm2 lxc-pve lxcfs nano
  nfs-common nftables open-iscsi openssh-client pciutils perl postfix procps
  proxmox-{backup-client,default-kernel,firewall,kernel-*,widget-toolkit} psmisc
  pve-{docs,firewall,firmware,kernel-*} python3 rsync smartmontools socat sqlite3 tcpdump traceroute
  usbutils util-linux wget zfs-{initramfs,zed} zstd adduser apparmor base-files bc btrfs-progs bzip2 ceph-fuse dbus dmidecode
  dosfstools e2fsprogs efibootmgr fdisk file findutils grep gzip hdparm initramfs-tools ipset iputils-ping kmod
  libc6 lib{corosync*,rados*,rbd1,zfs*} locales login logrotate lzop mawk netcat-traditional novnc-pve passwd
  proxmox-{archive-keyring,mail-forward,mini-journalreader,termproxy} pve-{edk2-firmware*,i18n,xtermjs} rpcbind
  rrdcached sed smbclient spiceterm swtpm systemd-sysv tar thin-provisioning-tools tzdata udev vim-{common,tiny}
  vncterm wtmpdb xfsprogs xz-utils`;

export const UNSIMULATED_PACKAGES = `${PREINSTALLED_PACKAGES}
  {amd64,intel}-microcode ansible apache2 apcupsd atop btop build-essential ceph-{base,mgr-*,volume}
  cloud-init cryptsetup dkms dnsmasq dnsutils docker.io emacs fail2ban fio frr git htop iftop
  iotop iperf iperf3 ipmitool jq ledmon libguestfs-tools libsasl2-modules lldpd lm-sensors lshw lsscsi
  mailutils mbuffer mc mdadm mtr multipath-tools ncdu neovim net-tools nfs-kernel-server nginx nmap
  ntpsec numactl nut nvme-cli omping openvswitch-switch parted prometheus-node-exporter
  proxmox-{backup-server,default-headers,headers-*} pv pve-{ha-simulator,headers,zsync} qemu-guest-agent
  rsyslog samba sanoid screen sg3-utils snmpd strace stress stress-ng sudo sysstat
  systemd-{boot,timesyncd} tmux tree ufw unattended-upgrades unzip vim watchdog wireguard
  zfs-{auto-snapshot,dkms} zsh arping bmon borgbackup cephadm dialog drbd-utils duf gawk gcc
  glusterfs-{client,server} haproxy ifenslave iptraf-ng isc-dhcp-server keepalived linux-{cpupower,headers-*}
  make mtr-tiny ncat netcat-openbsd nethogs nload ntpdate nut-{client,server} openipmi openvpn ovmf
  postgresql powertop proxmox-auto-install-assistant python3-{pip,venv} qemu-utils rasdaemon rclone restic
  targetcli-fb telnet tshark vlan wakeonlan wireguard-tools zabbix-agent* zip`;
