title: A node cannot join
intro: The cluster is due to get a third node, but the join fails.
from: Server team
steps:
  ticket:
    task: '{c} is to become the third node of the `{cluster}` cluster, but joining through {a} ({aIp}) with link 0 {cRing0} and link 1 {cRing1} fails. If anything is still running on {c}, it may go down briefly, but it must not be lost.'
    hints:
      - 'Repeat the join (`{c}# pvecm add {aIp} --link0 {cRing0} --link1 {cRing1}`) and read every line of the error. If you cannot even begin, find out why. Joining replaces the whole of `/etc/pve` on {c}.'
    goals:
      guests: Every VM is reachable and running normally from its own disk
variants:
  has-guests:
    label: The node already had a guest of its own.
    cause: '{c} was already running VM {vm2}. Because joining replaces `/etc/pve`, Proxmox VE refuses nodes that have guests.'
    fix: Shut the VM down, back it up and remove it. Join the cluster, then restore the VM.
    trap: With `--force` the join succeeds, and the configuration of the VM disappears.

  removed-member:
    label: The node had been a member before.
    cause: '{c} used to be a member. It was removed with `pvecm delnode` and switched on again as it was, so it still considered itself part of the cluster.'
    fix: 'Reinstall the node. Only one without guests and replicas, such as {c}, can be separated instead: in local mode (`pmxcfs -l`), delete the Corosync configuration and the directories of the other nodes. Then join.'
    trap: '`pvecm expected 1` turns {c} into a second cluster with the same name, the same keys and an outdated configuration.'
wrongCauses:
  no-quorum: The existing cluster had no quorum.
  link-address: The node lacked one of its link addresses.
  version: The node ran a version that was too old.
