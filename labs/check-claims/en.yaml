title: Check claims against the man pages
intro: When sources disagree, the man page on your node decides. Use it to check three claims from blogs and forums.
onHardware: The simulator’s man pages are abridged and reworded. A real node has the originals; `man -k WORD` finds them by keyword.
steps:
  attach:
    title: “attach is for mirrors only”
    task: On PMX1, the pool r1 is a RAIDZ1. A blog claims that `zpool attach` works only on mirrors. Read `man zpool-attach`, and compare with `zfs version`.
    hints:
      - Read the second paragraph of the description in `man zpool-attach`. Press `q` to close the page.
    questions:
      widen:
        question: What does `zpool attach r1 raidz1-0 /root/f3` do on this node?
        options:
          widens:
            text: The RAIDZ gets a fourth disk.
            why: The man page describes this, and the node has OpenZFS 2.3 or later.
          refuses:
            text: ZFS refuses.
            why: That was true up to OpenZFS 2.2. Check which version is installed.
          single:
            text: There is a single disk beside the RAIDZ afterwards.
            why: That would be `zpool add -f`.
    done: The blog was right when it was written, but it does not apply to the version on this node.
  patience:
    title: “ha-manager does not react”
    task: A forum post says to reboot the node if `ha-manager migrate` has no effect within five seconds. But the HA master handles requests in rounds. Find out in `man ha-manager` how long a round takes.
    hints:
      - Open `man ha-manager`. To search it, type `/round` and press Enter.
    questions:
      round:
        question: How many seconds can pass before the HA master picks up a request?
        why: The master reads the requests once per round. The guest’s node then needs up to another round to carry out the request.
        errors:
          at-once: The command returns at once, but the HA master has not yet read the request.
    done: The command only queues a request, so a short wait is normal and no reason to reboot.
  tie:
    title: “In a tie the QDevice rolls dice”
    task: Another post claims that chance decides which node gets the vote when both reach only the QDevice. Look up this rule, `ffsplit`, in `man corosync-qdevice`. Then power off both Corosync switches and check `pvecm status`.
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
      - "The name `ffsplit` is short for fifty-fifty split: the cluster has broken into two equal halves."
      - Search `man corosync-qdevice` with `/ffsplit`. Compare the “Quorate” line of `pvecm status` on both nodes.
    questions:
      winner:
        question: According to the man page, what decides such a tie?
        why: See the paragraph on `ffsplit`. It also names the option `tie_breaker`, which changes the rule.
        options:
          chance: Chance
          lowest:
            text: The lowest node ID
            why: By default, the side with the lowest node ID gets the vote. The option `tie_breaker` changes this rule.
          fastest: The faster reply
    done: The claim is wrong. However often you repeat the test, the same node gets the vote.
