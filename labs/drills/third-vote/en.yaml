title: The third vote is missing
intro: Everything is running, but the cluster counts only two votes.
from: Head of IT
steps:
  ticket:
    task: 'According to the runbook, our cluster has three votes: {a}, {b} and the QDevice on `{qdevice}` ({qdeviceIp}). The new monitoring counts only two. Please fix this before patch day.'
    hints:
      - 'Find out whether the QDevice is not set up at all or just not voting (`{a}# pvecm status`). Then check both ends: `corosync-qdevice` on the nodes and `corosync-qnetd` on `{qdevice}`.'
variants:
  qnetd-disabled:
    label: The service on the QDevice host was off.
    cause: '`corosync-qnetd` was disabled on `{qdevice}` and did not come back after a reboot.'
    fix: Start and enable the service. The nodes reconnect by themselves.
    trap: &trap A reboot “to be on the safe side” takes away the second vote. The other node loses quorum. If that lasts more than a minute, its watchdog resets it along with its HA guests.

  certificates-deleted:
    label: The nodes’ certificates had been deleted.
    cause: The certificate database of the QDevice was deleted on both nodes. `corosync-qdevice` cannot start without it.
    fix: Remove the QDevice and set it up again while both nodes are running.
    trap: *trap

  package-missing:
    label: A package was missing on one node.
    cause: The QDevice setup failed because the `corosync-qdevice` package was missing on {b}.
    fix: Install the package on every node and repeat the setup. You need `--force` only if it reports that the certificate store is already initialised.
    trap: &trap2 A hand-written `device` section only raises the expected votes. Without the certificates from the setup, the QDevice never votes.

  no-root-login:
    label: The QDevice host refused root over SSH.
    cause: The QDevice was never set up. The setup logs in to `{qdevice}` as root, which that host does not allow.
    fix: Allow root logins for the duration of the setup. The QDevice does not need SSH afterwards.
    trap: *trap2
wrongCauses:
  firewall: A firewall blocked the port of the QDevice.
  wrong-address: The nodes had a wrong QDevice address.
