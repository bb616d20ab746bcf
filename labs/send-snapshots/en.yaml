title: Send snapshots incrementally
intro: Copy a dataset to a second pool, then send only the changes. This is how Proxmox VE replication works.
onHardware: "The commands are the same, over the network too: `zfs send … | ssh HOST zfs recv …`. The snapshots `__replicate_…` belong to Proxmox VE. Do not delete them, or the next run has to send everything."
steps:
  snapshot:
    title: Take a snapshot
    task: On PMX1, create the dataset tank/demo, write 32 MiB of random data to it and take the snapshot @one.
    hints:
      - The dataset is mounted at `/tank/demo`. Read random data from `/dev/urandom`.
      - "`zfs create DATASET`, `dd if=/dev/urandom of=/tank/demo/a bs=1M count=32`, `zfs snapshot DATASET@one`"
    warnings:
      too-small: The snapshot is too small. Remove it with `zfs destroy tank/demo@one` and write the data first. Zeros do not count, because ZFS compresses them.
    done: A snapshot is instant and initially takes no space. It grows only when you change or delete the data it refers to.
  copy:
    title: Send the snapshot
    task: Use `zfs send` and `zfs recv` to copy `tank/demo@one` to ztest/demo.
    hints:
      - "`zfs send` writes to a pipe, `zfs recv` reads from it."
      - "`zfs send SNAPSHOT | zfs recv TARGET`"
    warnings:
      target-exists: "`zfs recv` creates ztest/demo itself. If you created the dataset beforehand, remove it with `zfs destroy -r ztest/demo` and send again."
    done: The first transfer sends everything. The common snapshot is the base for the next one.
  change:
    title: Measure the delta
    task: Write 4 MiB of random data to a second file and take the snapshot @two. Then estimate the delta with `zfs send -nv -i @one tank/demo@two`.
    predict:
      question: How much will ZFS have to send to bring the copy up to @two?
      why: An incremental stream contains only the blocks written since the common snapshot.
      options:
        changes: About the size of the second file
        first: About the size of the first file
        everything: Both files
    hints:
      - Write the file before you take the snapshot. `-i` names the base snapshot, and `-nv` only estimates.
      - "`dd if=/dev/urandom of=/tank/demo/b bs=1M count=4`, `zfs snapshot DATASET@two`, `zfs send -nv -i @one DATASET@two`"
    warnings:
      too-early: The new snapshot holds too little new data. Remove it with `zfs destroy tank/demo@two`, write the second file and take it again.
    questions:
      delta:
        question: Roughly how large is the delta?
        why: The delta contains only the new blocks.
    done: ZFS finds the delta without comparing data, because it records when each block was written.
  delta:
    title: Send the delta
    task: Update ztest/demo to @two with an incremental send.
    hints:
      - Drop `-nv` and pipe the output to `zfs recv`. `-F` first rolls the target back to the common snapshot.
      - "`zfs send -i @one DATASET@two | zfs recv -F TARGET`"
    warnings:
      incremental: An incremental send needs @one and @two on the source and @one on the copy. One of these snapshots is missing. Reset the step.
    done: Both sides now have the same two snapshots. You could delete @one, but not @two, which is the base of the next delta.
mistake:
  title: Writing to the copy
  task: Somebody leaves a note in the copy. The next delta is refused, so they force it with `-F`.
  done: "`-F` has discarded the note without asking."
wayBack:
  title: Protect the copy
  task: Write the note again, this time in the original, and set `readonly=on` on the copy.
  done: "`zfs recv` still works, but nobody can modify the copy by accident."
