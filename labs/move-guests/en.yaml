title: Clear PMX1 for maintenance
intro: PMX1 needs its new firmware, so move the shop (VM 100, here named W2016-BCST) and the test container 101 to PMX2. Their disks are inside PMX1, but PMX2 already has a copy that is updated every five minutes. This is called replication.
onHardware: The commands are the same. With a lot of memory the move takes longer, and live migration is supported only between CPUs from the same vendor with similar capabilities, and only to a node with the same or a newer Proxmox VE.
steps:
  vm:
    title: Live-migrate the VM
    task: Migrate VM 100 to PMX2 while it is running. Its disk is on local storage. In the terminal, the command is `qm migrate`.
    warnings:
      unnoticed: VM 100 had an outage. Reset the step and migrate it live.
      stopped: VM 100 is off, and its users will notice. Reset the step and migrate it while it runs. The command needs `--online --with-local-disks` for that.
    hints:
      - The dialog migrates a running VM online and includes its local disks. The command needs `--online` and `--with-local-disks` for that.
      - "`qm migrate VMID TARGET --online --with-local-disks`"
    done: The “downtime” in the log is the final pause, which lasted only milliseconds. If the target has a replica of the disk, only the latest changes are sent.
  container:
    title: Migrate the container
    task: "Migrate container 101 to PMX2 (`pct migrate`). It logs the time to a file every second. Afterwards, show the last entries as clock times in the terminal of PMX2: `pct exec 101 -- tail -n 20 /root/heartbeat | xargs -IN date -d @N +%T`"
    predict:
      question: What will the users of the container notice when it migrates?
      options:
        nothing: Nothing, as with the VM
        seconds: An outage of several seconds
        minutes: An outage of more than a minute
      why: A container cannot migrate live. It is shut down, moved and started again, which normally takes a few seconds.
    warnings:
      cleared: VM 100 is running on PMX1 again. Migrate it to PMX2 once more (`qm migrate 100 PMX2 --online --with-local-disks`).
    hints:
      - A running container can only migrate in restart mode, which stops it and starts it on the target. Afterwards, look for a gap between the timestamps in its file.
      - "On PMX1: `pct migrate VMID TARGET --restart`. On PMX2: `pct exec 101 -- tail -n 20 /root/heartbeat | xargs -IN date -d @N +%T`. Each missing time is one second of downtime. If you see no gap, raise the number after `-n`."
    questions:
      gap:
        question: How long was the container down?
        why: The downtime begins as soon as the container starts to shut down, and lasts until it has booted on the target.
        errors:
          none: Only the VM moved without an outage. Look for the gap between the timestamps in the container’s file.
    done: PMX1 is ready for maintenance. Containers restart when they migrate, so schedule a maintenance window.
mistake:
  title: Migrating offline unnecessarily
  task: "The first attempt in the terminal is refused: “can’t live migrate attached local disks”. So somebody shuts the VM down and moves it while it is off."
  done: The VM was down until Windows had booted again. `--with-local-disks` would have avoided that.
wayBack:
  title: Migrate back live
  task: After the maintenance, the VM moves back with `--online --with-local-disks`.
  done: Nobody notices this time.
