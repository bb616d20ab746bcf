title: Trace read errors to a disk
intro: Reads from `/srv/backup` on PMX1 keep stalling. Find the failing disk and move the data to safety.
onHardware: "`smartctl` comes with the package `smartmontools`. Every manufacturer counts differently; compare with disks of the same model. Behind a RAID controller you need `-d` for it."
steps:
  down:
    title: Find and check the disk
    task: In the terminal of PMX1, use `lsblk` to find the disk behind `/srv/backup`. Then read its SMART values (`smartctl -a`).
    predict:
      question: The disk is already producing read errors. What will its overall SMART result be?
      why: The result stays PASSED until a figure in the VALUE column reaches the manufacturer’s threshold (THRESH). There is no warning level.
      options:
        passed: PASSED
        warning: WARNING
        failed: FAILED
    hints:
      - "`lsblk`, then `smartctl -a /dev/DISK`."
    questions:
      disk:
        question: Which disk is `/srv/backup` on?
        why: "`lsblk` shows the mount point beside the partition, and the disk above it."
        options:
          sda: sda
          sdc: sdc
          sde: sde
      errors:
        question: What raw value does `Raw_Read_Error_Rate` have there?
        why: The other disks have 0 there.
        errors:
          other-disk: That is a different disk.
          normalised: That is the normalised value. The raw value is on the far right in `smartctl`; the web interface calls it “Value”.
    done: The disk counts its read errors, but the file system never checks them. Monitor the individual SMART attributes, not just the overall result.
  safe:
    title: Copy the file to ZFS
    task: The pool tank is mirrored. Copy `/srv/backup/db.dump` to `/tank` before the disk fails completely.
    hints:
      - The pool is mounted at `/tank`.
      - "`cp FILE /tank/`"
    warnings:
      pool: The pool tank is no longer ONLINE. Reset the step.
      original: "The original is missing or truncated. Keep it until the copy is verified: reset the step and use `cp`."
    done: From now on, ZFS detects any corrupt block. It cannot tell whether the file was already corrupt; that would take an earlier checksum.
