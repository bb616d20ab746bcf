title: Find the damaged file and replace it
intro: Self-healing needs a second copy, but the pool archive on PMX1 has only one disk. One of its three files is corrupt. Find it, and restore it from the backup in `/root/monday`.
onHardware: The commands are the same. The monthly scrub finds such files, ideally while you still have a good backup. The ZFS service ZED then notifies you by email.
steps:
  find:
    title: Find the corrupt file
    task: Scrub the pool archive with `zpool scrub`. Then display its detailed status with `zpool status -v`.
    predict:
      question: What state will the pool be in after the scrub finds blocks that it cannot repair?
      why: "`state:` describes the disks, not the data. A pool can be ONLINE and still have lost files, so always read the `errors:` line too."
      options:
        online: ONLINE (all disks work)
        degraded: DEGRADED (usable, but a disk has failed)
        faulted: FAULTED (unusable)
    hints:
      - A scrub reads every block. Afterwards, `zpool status -v` lists the affected files.
      - "`zpool scrub -w archive; zpool status -v archive`"
    warnings:
      too-early: The corrupt file has already been deleted or replaced. Reset the step and read `zpool status -v archive` first.
    questions:
      file:
        question: Which file is corrupt?
        why: "`zpool status -v` lists its name at the end."
        options:
          offer: offer.dat
          accounts: accounts.dat
          photos: photos.dat
    done: Without redundancy, ZFS cannot repair the file. But it tells you which file to restore and never returns corrupt data.
  restore:
    title: Restore the file
    task: Replace the file in `/archive` with its copy from `/root/monday` (`cp`). Reset the error counters with `zpool clear`, and run another scrub.
    hints:
      - Only a scrub after the restore confirms the repair. If you ran it too early, repeat `zpool clear` and the scrub.
      - "`rm /archive/FILE; cp /root/monday/FILE /archive/`, then `zpool sync; zpool clear POOL; zpool scrub -w POOL`"
    warnings:
      back: "`/archive/accounts.dat` is still missing or does not match the backup. Copy it from the backup with `cp`."
      others: One of the intact files is missing or has changed. Restore it from `/root/monday` with `cp`.
      backup-lost: "The copy in `/root/monday` is missing or incomplete. Use the older backup (`cp /root/sunday/accounts.dat /archive/`), and copy it to `/root/monday` too."
    done: Only the scrub confirms that nothing else is missing. `zpool clear` alone just resets the counters.
mistake:
  title: Overwriting the good backup
  task: "Someone runs the usual backup before starting the repair: `cp /archive/*.dat /root/monday`."
  done: "`cp` first emptied the good copy, and then failed at the first corrupt block. Monday’s backup of this file is now useless."
wayBack:
  title: Use an older backup
  task: Restore the file from `/root/sunday`.
  done: Never overwrite your only backup. Keep several generations.
