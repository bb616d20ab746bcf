title: Cause and repair silent data corruption
intro: "A RAID controller cannot tell which of two copies is right. This lab is a preview of how ZFS does: you silently corrupt one of two mirrored disks, and see when ZFS notices and repairs the damage."
onHardware: With files as disks, this works the same on any node. Never overwrite a real disk of a pool to try it. The monthly scrub is scheduled in `/etc/cron.d/zfsutils-linux`.
steps:
  write:
    title: Write a test file
    task: PMX1 has a ZFS pool (an array) named ztest. It mirrors two files that stand in for disks, `/root/d0.img` and `/root/d1.img`. Use the copy tool `dd` to write 64 MiB of random data from `/dev/urandom` to `/ztest/t`.
    hints:
      - "`dd` copies `count` blocks of size `bs` from the input file `if` to the output file `of`. Zeros would take no space, because ZFS compresses them; if you used them, overwrite the file."
      - "`dd if=/dev/urandom of=/ztest/t bs=1M count=64`"
    done: The mirror stores every block twice. Unlike a RAID controller, ZFS has also stored a checksum for each block, a short fingerprint of its content.
  rot:
    title: Corrupt one mirror disk
    task: Use `dd` to overwrite 400 MiB of `/root/d1.img` with random data. Skip the first 20 MiB (`seek`) and do not truncate the file (`conv=notrunc`).
    predict:
      question: "`zpool status ztest` shows the health of the pool. What will it report right after the disk is overwritten?"
      why: ZFS verifies a block only when it reads it from disk. Until then, the pool stays ONLINE and counts no errors.
      options:
        errors: Errors on the disk
        nothing: No errors
        degraded: The state DEGRADED (a disk has failed)
    hints:
      - "`seek` and `count` are in blocks of size `bs`. Both ends of the file must stay intact, because ZFS recognises the disk by labels stored there."
      - "`dd if=/dev/urandom of=FILE bs=1M count=400 seek=20 conv=notrunc`"
    warnings:
      other-intact: You have corrupted `/root/d0.img`. This disk must stay intact so that ZFS can repair the other. Reset the step.
      labels: "`/root/d1.img` is truncated or no longer ONLINE. Reset the step and use `seek=20 conv=notrunc`."
      wrong-node: You have created `/root/d1.img` on PMX2. The pool is on PMX1, so repeat the command there.
    done: The corruption goes unnoticed until something reads the blocks. For rarely used data, that can take years.
  scrub:
    title: Run a scrub
    task: A scrub reads every block and compares it with its checksum. Scrub ztest, and then look at `zpool status -v ztest`.
    predict:
      question: In which column of `zpool status` will the scrub count errors?
      why: READ and WRITE count the errors that a disk reports itself. This disk reported success but returned wrong data, which ZFS counts under CKSUM (checksum).
      options:
        read: READ
        write: WRITE
        checksum: CKSUM
    hints:
      - The command is `zpool scrub`.
      - "`zpool scrub -w POOL` waits until the scrub is done. Then `zpool status -v POOL` shows the counters."
    warnings:
      nothing-left: The scrub found nothing left to do, because ordinary reads repair blocks too. Repeat `dd if=/dev/urandom of=/root/d1.img bs=1M count=400 seek=20 conv=notrunc`, then the scrub.
      cleared: The counters have already been cleared. Reset the step and read them before you run `zpool clear`.
    questions:
      count:
        question: How many errors does `zpool status ztest` count for `/root/d1.img`?
        why: ZFS counts every block whose checksum did not match, until you clear the counters.
    done: The checksums told ZFS which copy was wrong, so it could repair those blocks from the other disk.
  clear:
    title: Clear the error counters
    task: The data is repaired. Reset the error counters of ztest with `zpool clear` so that new errors stand out.
    hints:
      - "`zpool clear POOL`"
    warnings:
      mirror: ztest is no longer a two-disk mirror. Reset the step.
    done: If the errors return after the next scrub, check the cable, then replace the disk.
mistake:
  title: No regular scrub
  task: No scrub has run for months. First one disk goes bad, then the other in the same place.
  done: "No intact copy is left. The pool stays online and names the lost file: `/ztest/t`."
wayBack:
  title: Restore from backup
  task: Delete the listed file and restore it from the backup. Another scrub confirms that nothing else is missing.
  done: A monthly scrub would have repaired the first disk in time. Proxmox VE schedules one by default.
