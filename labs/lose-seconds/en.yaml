title: Measure data loss after a power cut
intro: Write the same data to the datasets tank/a and tank/b on PMX1, pull the plug and compare what is left.
onHardware: "Databases do not need `sync=always`: they call `fsync` themselves. On real disks, the setting slows writes down. Even the ZIL cannot help if a disk acknowledges data that is only in its unprotected cache."
steps:
  sync:
    title: Enable synchronous writes
    task: Set the `sync` property of tank/b so that every write is synchronous. Leave tank/a unchanged.
    hints:
      - "`sync` can be `standard`, `always` or `disabled`."
      - "`zfs set sync=always DATASET`"
    warnings:
      unchanged: tank/a no longer has `sync=standard`. Restore it with `zfs set sync=standard tank/a`.
    done: Every write to tank/b now goes to the ZFS intent log (ZIL) first.
  write:
    title: Write to both datasets
    task: "Start this loop on PMX1. It appends a line to both logs every second: `while true; do echo ok | tee -a /tank/a/log >> /tank/b/log; sleep 1; done`"
    hints:
      - "Paste the loop into the terminal and leave it running: `while true; do echo ok | tee -a /tank/a/log >> /tank/b/log; sleep 1; done`"
    done: From the program’s point of view, every line has been saved to both logs.
  crash:
    title: Cut the power
    task: Cut the power to PMX1 while the loop is running. Power it on again and count the lines of both logs with `wc -l`.
    predict:
      question: What will the two logs contain after the reboot?
      why: tank/a lost the lines that were only in memory. For tank/b they were already in the ZIL, and ZFS replayed them at boot.
      options:
        complete: Both will be complete.
        a-shorter: Only tank/a will lack the last few seconds.
        both-shorter: Both will lack the last few seconds.
        a-empty: The log in tank/a will be unreadable.
    goals:
      lost: The logs show the effect of the power cut
    hints:
      - After the reboot, use the terminal of PMX1, or SSH from PMX2.
      - "On PMX2: `ssh PMX1 wc -l /tank/a/log /tank/b/log`"
    warnings:
      loop-stopped: "The loop was not running when the power failed. Start it again on PMX1 and cut the power while it runs: `while true; do echo ok | tee -a /tank/a/log >> /tank/b/log; sleep 1; done`"
    questions:
      missing:
        question: How many lines are missing from the shorter log?
        why: "It is never more than about five: that is how long a transaction group stays open."
        errors:
          left: That is how many are still there.
    done: The pool is consistent without fsck. The lines missing from tank/a were still in the open transaction group.
