title: A node rebooted by itself
intro: Nobody was logged in. It must not happen again tonight.
from: Network team
steps:
  ticket:
    task: We were working on a switch earlier, and {a} picked that moment to reboot. We thought everything on your side was redundant? We will carry on tonight, one switch at a time.
    hints:
      - 'Read the log of the last minutes before the reboot (`{a}# journalctl -b -1`). Then check each link (`{a}# corosync-cfgtool -n`).'
variants:
  single-link:
    label: 'Fencing: Corosync had only one link.'
    cause: Corosync used only one link, although the second network is cabled. When that link failed, {a} lost quorum and its watchdog reset it (fencing).
    fix: In a copy of `/etc/pve/corosync.conf`, add `ring1_addr` for every node and raise `config_version`. Then replace the file.
    trap: &trap Stopping Corosync for the work while HA is armed triggers the next reboot. Disarm HA first with `ha-manager crm-command disarm-ha freeze` (Proxmox VE 9.2 or later), and use `arm-ha` afterwards. On older versions, stop `pve-ha-lrm` on all nodes, then `pve-ha-crm`.

  loose-cable:
    label: 'Fencing: the second link had a loose cable.'
    cause: The cable of the second link (`eno3`) had been loose on {a} for some time. When the first link failed too, the node lost quorum and its watchdog reset it (fencing).
    fix: Have the cable reseated and check the links on all nodes.
    trap: *trap

  wrong-address:
    label: 'Fencing: one link had a wrong address.'
    cause: On {a}, `eno3` had a different address from the one in `corosync.conf`, so the second link was dead. When the first one failed, the watchdog reset the node (fencing).
    fix: Put {aRing1} back in `/etc/network/interfaces` and apply it with `ifreload -a`.
    trap: *trap
wrongCauses:
  same-switch: 'Fencing: both links used the same switch.'
  latency: 'Fencing: a backup overloaded the links.'
  power: The power supply of the node cut out briefly.
