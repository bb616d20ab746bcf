title: Free up space without deleting anything
intro: Put the lesson’s settings to work. On PMX1, the datasets data/logs and data/db share a small pool. The logs take half of it, and the database needs 600 MiB tonight.
onHardware: Compression is already enabled on a new pool; leave it on. `zfs rewrite` was added in OpenZFS 2.3.4. It works only on files, not on VM disks (zvols), and the next replication run sends those files in full. For a report on the ARC, use `arc_summary`, which OpenZFS 2.4 (Proxmox VE 9.2) renames to `zarcsummary`. If the root file system is on ZFS, also run `update-initramfs -u -k all` after changing the ARC limit.
steps:
  compress:
    title: Compress the logs
    task: Set `compression=on` for data/logs with `zfs set`. That affects only new blocks, so then have ZFS write `/data/logs/access.log` afresh with `zfs rewrite`.
    predict:
      question: The logs repeat the same line over and over. By what factor will they shrink?
      why: "`compressratio` shows the factor. Real logs are less repetitive, so they shrink far less."
      options:
        below-10: Less than 10
        below-100: 10 to 100
        above-100: More than 100
    hints:
      - Turn on compression first; if you ran `zfs rewrite` before that, run it again. Copying the file with `cp` does not help, because the copy would share the old blocks.
      - "`zfs set compression=on DATASET`, then `zfs rewrite FILE`"
    warnings:
      kept: The logs are still needed and must not be deleted. Reset the step.
      snapshot: A snapshot holds on to the uncompressed blocks. Find it with `zfs list -t snapshot` and remove it with `zfs destroy`.
    questions:
      ratio:
        question: What ratio does `zfs get compressratio data/logs` show? Enter just the number.
        why: Only highly repetitive data compresses this well.
        errors:
          before: That was the value before the rewrite.
    done: Compression applies only to newly written blocks. The freed space is available to all datasets.
  limit:
    title: Reserve space for the database
    task: Guarantee data/db at least 600 MiB, even if the logs keep growing. A `quota` limits a dataset, whereas a `reservation` keeps space free for it.
    hints:
      - Use `zfs set` to give either the database a `reservation` or the logs a `quota`.
      - "`zfs set reservation=600M data/db`"
    warnings:
      logs: The logs are still needed and must not be deleted. Reset the step.
      wrong-dataset: You have guaranteed space to the logs, not to the database. Undo that with `zfs set reservation=none data/logs` or `zfs set quota=none data/db`.
    done: Unlike the size of a partition, a reservation or a quota can be changed at any time.
  cache:
    title: Limit the ARC
    task: Limit the read cache (ARC) on PMX1 to 1 GiB. Write the number of bytes to `/sys/module/zfs/parameters/zfs_arc_max`, which takes effect at once. Also set `zfs_arc_max` in `/etc/modprobe.d/zfs.conf`, so that it survives a reboot.
    hints:
      - 1 GiB is `1073741824` bytes. The line in `zfs.conf` begins with `options zfs`.
      - '`echo BYTES > /sys/module/zfs/parameters/zfs_arc_max`, `echo "options zfs zfs_arc_max=BYTES" > /etc/modprobe.d/zfs.conf`'
    done: The ARC does not always shrink quickly enough for a starting VM. With a fixed limit, you know how much RAM is left for the guests. On a real node, allow at least 2 GiB plus 1 GiB for each TiB of the pool.
mistake:
  title: Compression without rewriting
  task: Someone only sets `compression=on` and expects to gain space.
  done: "`compressratio` stays at `1.00x`. ZFS does not touch data that is already on disk."
wayBack:
  title: Rewrite the file
  task: "`zfs rewrite` writes the file’s blocks again, compressed this time."
  done: For many files, use `zfs rewrite -r DIRECTORY`. Older snapshots still hold the uncompressed blocks.
