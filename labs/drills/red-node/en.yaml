title: A node has a red cross
intro: One of three nodes has been missing since the maintenance window.
from: Help desk
steps:
  ticket:
    task: Since the maintenance window, the web interface has shown {c} with a red cross. VM {vm2} (`{vm2Name}`) has not come back up on it. The colleague who did the maintenance is on holiday.
    hints:
      - 'On {c}, check `pve-cluster`, `corosync` and the network in turn. The log of a service says why it gave up. Start with the first one (`{c}# journalctl -b -u pve-cluster`).'
variants:
  old-config:
    label: Its Corosync configuration was outdated.
    cause: '`corosync.conf` was changed while {c} was off. Corosync exits at startup if the other nodes have a newer version of the file.'
    fix: Copy the current file from another node to `/etc/corosync/` and restart Corosync.
    trap: Giving the old file a higher version number than the other nodes have gets Corosync running, but with different settings from the rest of the cluster.

  new-addresses:
    label: Its Corosync addresses had been changed.
    cause: '{c} was given new addresses in both Corosync networks, but `corosync.conf` still has the old ones.'
    fix: Put the old addresses back in `/etc/network/interfaces`, or update `corosync.conf`. In future, change one link at a time.
    trap: 'Removing {c} in order to add it again turns two wrong addresses into a reinstallation: a node with guests cannot join.'

  loopback-name:
    label: Its name resolved to the wrong address.
    cause: In `/etc/hosts`, the name {c} pointed to a loopback address. So `pve-cluster` did not start, and `/etc/pve` stayed empty.
    fix: Put {cIp} back and start `pve-cluster`, then the VM.
    trap: '`/etc/pve` has not been wiped; it is just not mounted. Files that you create there block the mount point.'
wrongCauses:
  wrong-key: Its Corosync key no longer matched.
  cables: Its Corosync cables had been pulled.
  root-full: Its root file system had run out of space.
