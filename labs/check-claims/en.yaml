title: Check claims against the man pages
intro: Check three statements from forums and blogs against the man pages on your node.
onHardware: The simulator’s man pages are abridged and reworded. A real node has the originals; `man -k WORD` finds them by keyword.
steps:
  attach:
    title: “attach is for mirrors only”
    task: On PMX1, the pool r1 is a RAIDZ1. A blog claims that `zpool attach` can only enlarge mirrors. Read `man zpool-attach`, and compare with `zfs version`.
    hints:
      - Read the second paragraph of the description in `man zpool-attach`. Press `q` to close the page.
    questions:
      widen:
        question: What does `zpool attach r1 raidz1-0 /root/f3` do on this node?
        options:
          widens:
            text: The RAIDZ gets a fourth disk.
            why: "The page says so: from OpenZFS 2.3 on."
          refuses:
            text: ZFS refuses.
            why: That was true up to OpenZFS 2.2. Check which version is installed.
          single:
            text: There is a single disk beside the RAIDZ afterwards.
            why: That would be `zpool add -f`.
    done: The blog was right when it was written. Only the node knows which version is running.
  patience:
    title: “ha-manager does not react”
    task: Someone reboots a node because `ha-manager migrate` has had no effect after five seconds. Read `man ha-manager` to find out how long it can take.
    hints:
      - Open `man ha-manager` and search with `/round`.
    questions:
      round:
        question: What is the longest the master takes to pick up a request?
        why: That is how long one of its rounds is. After that the guest’s node needs one as well.
        errors:
          at-once: The command returns at once. It has not been read by then.
    done: The command only queues a request. The HA manager processes it in its next rounds.
  tie:
    title: “In a tie the QDevice rolls dice”
    task: Read in `man corosync-qdevice` which node gets the vote when both can reach only the QDevice. Then power off both Corosync switches and check `pvecm status`.
    predict:
      question: Which node will have quorum when both can reach only the QDevice?
      options:
        first: PMX1
        second: PMX2
        neither: Neither
      why: The QDevice gives its vote to exactly one side. That node has two of three votes and keeps quorum.
    goals:
      apart: The nodes are separated and the QDevice has decided
    warnings:
      no-tie: "This is not a tie: both nodes must be running and reach the QDevice. Reset the step and power off only the two Corosync switches."
    buttons:
      switch-off corosync0: Power off switch “Corosync 1”
      switch-off corosync1: Power off switch “Corosync 2”
    hints:
      - This cluster uses the `ffsplit` algorithm.
      - Search `man corosync-qdevice` with `/ffsplit`. Compare the “Quorate” line of `pvecm status` on both nodes.
    questions:
      winner:
        question: According to the man page, what decides such a tie?
        why: See the paragraph on `ffsplit`. It also names the option `tie_breaker`, which changes the rule.
        options:
          chance: Chance
          lowest: The lowest node ID
          fastest: The faster reply
    done: "You can repeat it as often as you like: it is the same node every time."
