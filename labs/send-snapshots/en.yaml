title: Send snapshots incrementally
intro: Replication takes a snapshot, sends the difference, and repeats. Do that by hand here, from the pool tank to a second pool, ztest, which stands in for PMX2.
onHardware: "The commands are the same, over the network too: `zfs send … | ssh HOST zfs recv …`. Snapshots named `__replicate_…` belong to the replication of Proxmox VE. Do not delete them, or its next run has to send everything."
steps:
  snapshot:
    title: Take a snapshot
    task: On PMX1, create the dataset tank/demo (`zfs create`) and write 32 MiB of random data to a file in it (`dd`). Then take a snapshot named `tank/demo@one` (`zfs snapshot`).
    hints:
      - The dataset appears as the directory `/tank/demo`. `dd` copies `count` blocks of size `bs` from `if` to `of`, and `/dev/urandom` supplies random data.
      - "`zfs create DATASET`, `dd if=/dev/urandom of=/tank/demo/a bs=1M count=32`, `zfs snapshot DATASET@one`"
    warnings:
      too-small: The snapshot is too small. Remove it with `zfs destroy tank/demo@one` and write the data first. Zeros do not count, because ZFS compresses them.
    done: A snapshot of a file system or thin disk is instant and initially takes no space. It grows only when you change or delete the data it refers to.
  copy:
    title: Send the snapshot
    task: "`zfs send` outputs a snapshot as a stream of data, and `zfs recv` (receive) stores that stream in a dataset. Use both to copy `tank/demo@one` to ztest/demo."
    hints:
      - Join the two commands with a pipe (`|`), which passes the output of the first to the second.
      - "`zfs send SNAPSHOT | zfs recv TARGET`"
    warnings:
      target-exists: "`zfs recv` creates ztest/demo itself. If you created the dataset beforehand, remove it with `zfs destroy -r ztest/demo` and send again."
    done: The first transfer sends everything. Both pools now have the snapshot @one, so the next transfer can start from it.
  change:
    title: Measure the difference
    task: "Write 4 MiB of random data to a second file and take the snapshot @two. Then estimate the size of the difference, without sending it: `zfs send -nv -i @one tank/demo@two`"
    predict:
      question: How much will ZFS have to send to bring the copy up to @two?
      why: ZFS sends only the blocks that were written since the snapshot that both pools have.
      options:
        changes: About the size of the second file
        first: About the size of the first file
        everything: Both files
    hints:
      - Write the file before you take the snapshot. `-i` names the previous snapshot, and `-nv` only estimates the size.
      - "`dd if=/dev/urandom of=/tank/demo/b bs=1M count=4`, `zfs snapshot DATASET@two`, `zfs send -nv -i @one DATASET@two`"
    warnings:
      too-early: The new snapshot holds too little new data. Remove it with `zfs destroy tank/demo@two`, write the second file and take it again.
    questions:
      delta:
        question: Roughly how large is the difference?
        why: The difference contains only the new blocks.
    done: ZFS finds the difference without comparing data, because it records when each block was written.
  delta:
    title: Send the difference
    task: Update ztest/demo to @two by sending only the difference from @one. This is called an incremental send (`-i`).
    hints:
      - Repeat the last command without `-nv`, and pipe its output to `zfs recv`. There, `-F` first discards any changes to the copy since @one.
      - "`zfs send -i @one DATASET@two | zfs recv -F TARGET`"
    warnings:
      incremental: An incremental send needs @one and @two on the source and @one on the copy. One of these snapshots is missing. Reset the step.
    done: Both pools now have the latest snapshot. You could delete @one, but keep @two, because the next transfer starts from it.
mistake:
  title: Writing to the copy
  task: Somebody saves a note in the copy. `zfs recv` refuses the next transfer because the copy has changed, so they force it with `-F`.
  done: "`-F` has discarded the note without asking."
wayBack:
  title: Protect the copy
  task: Write the note again, this time in the original, and set `readonly=on` on the copy.
  done: "`zfs recv` still works, but nobody can modify the copy by accident."
