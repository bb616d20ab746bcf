title: Measure data loss after a power cut
intro: A power cut treats synchronous and asynchronous writes differently. To see how, write the same data to the datasets tank/a and tank/b on PMX1, pull the plug and compare what is left.
onHardware: "Databases do not need `sync=always`: they call `fsync` themselves. On real disks, the setting slows writes down. Even the ZIL cannot help if a disk acknowledges data that is only in its unprotected cache."
steps:
  sync:
    title: Enable synchronous writes
    task: With the setting `sync=always`, ZFS treats every write as synchronous, even without `fsync`. Apply it to tank/b with `zfs set`, and leave tank/a unchanged.
    hints:
      - Give `zfs set` the setting first, and then the name of the dataset.
      - "`zfs set sync=always DATASET`"
    warnings:
      unchanged: tank/a no longer has `sync=standard`. Restore it with `zfs set sync=standard tank/a`.
    done: Every write to tank/b now goes to the ZFS intent log (ZIL) first.
  write:
    title: Write to both datasets
    task: "Start this loop on PMX1. Every second, it adds a line to a file in each dataset: `while true; do echo ok | tee -a /tank/a/log >> /tank/b/log; sleep 1; done`"
    hints:
      - "Paste the loop into the terminal and leave it running: `while true; do echo ok | tee -a /tank/a/log >> /tank/b/log; sleep 1; done`"
    done: From the program’s point of view, every line has been saved to both files.
  crash:
    title: Cut the power
    task: Cut the power to PMX1 while the loop is running. Power it on again and count the lines of both files with `wc -l`.
    predict:
      question: What will the two files contain after the reboot?
      why: tank/a lost the lines that were only in RAM. For tank/b, they were already in the ZIL, so ZFS repeated those writes at boot.
      options:
        complete: Both will be complete.
        a-shorter: Only tank/a will lack the last few seconds.
        both-shorter: Both will lack the last few seconds.
        a-empty: The file in tank/a will be unreadable.
    goals:
      lost: The files show the effect of the power cut
    hints:
      - After the reboot, use the terminal of PMX1, or SSH from PMX2.
      - "On PMX2: `ssh PMX1 wc -l /tank/a/log /tank/b/log`"
    warnings:
      loop-stopped: "The loop was not running when the power failed. Start it again on PMX1 and cut the power while it runs: `while true; do echo ok | tee -a /tank/a/log >> /tank/b/log; sleep 1; done`"
    questions:
      missing:
        question: How many lines are missing from the shorter file?
        why: At most about 5 lines are missing, because ZFS writes a transaction group every 5 seconds.
        errors:
          left: That is how many are still there.
    done: The pool is consistent and needed no check. The lines missing from tank/a belonged to a transaction group that had not been written yet.
