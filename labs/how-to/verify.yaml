# The commands and signs of the final check that guides share. Its text is in content/how-to/.
# No command has a placeholder, because the guides have no field in common.
steps:
  - id: verify-votes
    solution: |
      @ advance 2m
      ? {all}# pvecm status
    inShell: [pvecm status]
  - id: verify-links
    solution: '? {all}# corosync-cfgtool -s'
  - id: verify-lan
    solution: |
      ? {any}# grep -oP '"ip": "\K[^"]+' /etc/pve/.members | xargs -n 1 ping -c 2
  - id: verify-ha
    solution: |
      {any}# ha-manager status
      {all}# systemctl is-active pve-ha-lrm pve-ha-crm watchdog-mux
  - id: verify-jobs
    solution: |
      {all}# pvesr status
      ? {all}# pvesm status
  - id: verify-places
    solution: |
      {any}# cat /etc/pve/ha/*.cfg
      {any}# tail -n +1 /etc/pve/nodes/*/*/*.conf
signs:
  # A node of a pair that has not seen its peer since it booted expects only its own vote and that of the QDevice.
  # A removed QDevice stays in the list with `votes 0` until Corosync restarts.
  vote-missing:
    in: pvecm status
    shows: '^Expected votes: +(\d+)\n.*\nTotal votes: +(?!\1$)\d|^Nodes: +1\n[^]*^Flags: .*Qdevice(?![^]*votes 0)|Cannot init|ipcc_send|undefined value'
  enough-votes: { in: pvecm status, shows: '^Expected votes: +(?:[3-9]|\d\d)' }
  link-down: { in: corosync-cfgtool -s, shows: disconnected }
  lan-lost: { in: grep -oP, shows: 100% packet loss }
  ha-unit-off: { in: systemctl is-active pve-ha, shows: '^(?:inactive|failed)' }
  ha-silent: { in: ha-manager status, shows: '^lrm .*old timestamp' }
  ha-paused: { in: ha-manager status, shows: 'maintenance|disarm|, freeze\)' }
  ha-unprotected: { in: ha-manager status, shows: '^service .*, (?!started\)|stopped\))\w+\)' }
  ha-guests: { in: ha-manager status, shows: '^service \w+:(\d+) \(\S+, started' }
  ha-nodes: { in: ha-manager status, shows: '^lrm (\S+) \((?!unable)' }
  ha-hosts: { in: ha-manager status, shows: '^service \w+:{guest} \({target},' }
  job-unhealthy: { in: pvesr status, shows: '^\d+-\d+ +(?!Yes +\S+ +\d.* (?:OK|SYNCING)$)\S' }
  storage-off: { in: pvesm status, shows: '^\S+ +zfspool +inactive' }
  on-ceph: { in: pvesm status, shows: '^\S+ +rbd +active' }
  has-job: { in: pvesr status, shows: '^{guest}-\d+ ' }
  has-job-there: { in: pvesr status, shows: '^{guest}-\d+ +Yes +local/{target} ' }
  # A strict rule for the guest that does not name the target, and one that names a single node.
  kept-away:
    in: cat /etc/pve/ha/*
    shows: '^node-affinity: .*(?=(?:\n\t.*)*\n\tresources .*:{guest}\b)(?=(?:\n\t.*)*\n\tstrict 1)(?!(?:\n\t.*)*\n\t(?:disable|nodes .*\b{target}\b))'
  held:
    in: cat /etc/pve/ha/*
    shows: '^(?:node-affinity|group): .*(?=(?:\n\t.*)*\n\t(?:strict|restricted) 1)(?=(?:\n\t.*)*\n\tnodes [^,\n]+$)(?!(?:\n\t.*)*\n\tdisable)|affinity negative'
  unshared-storages: { in: pvesm status, shows: '^(?!Name )(\S+) +(?!(?:nfs|cifs|cephfs) +active)\w' }
  # Each file is read up to its first snapshot. Pending changes count, because the start after a failover applies them.
  local-parts:
    in: tail -n +1 /etc/pve/nodes
    shows: '(?:^==> .*\n|(?<![^]))(?:(?!==> |\[(?!PENDING|pve:pending)).*\n)*?(?:hostpci|usb|.*(?:replicate=0| local(?:-lvm)?:|: /|[ =]{store}:(?:iso|snippets)/))'
