title: Measure a failover and rescue data
intro: A failover costs time and the latest data. The shop (VM 100, here named W2016-BCST) runs on PMX1. Cut that node’s power and measure both. Then rescue that data before replication overwrites it.
onHardware: The commands are the same. Leave the server unplugged until you have disabled the jobs, because its BIOS may start it as soon as power returns.
steps:
  plug:
    title: Pull the plug
    task: VM 100 and container 101 run under HA and are replicated every five minutes. Cut the power to PMX1. Once both respond on PMX2, run the simulator command `explain` in its terminal to see the downtime and data loss.
    predict:
      question: How long will VM 100 be down?
      options:
        seconds: Less than a minute
        minutes: One to six minutes
        longer: More than six minutes
      why: PMX2 waits for the lock of PMX1, and then Windows has to boot. Plan with about four minutes. If the HA master survives, you measure about a minute less.
    warnings:
      failover: VM 100 was migrated, so there is no failover to measure. Reset the step and cut the power to PMX1.
    hints:
      - The HA status on PMX2 (`ha-manager status`) shows the progress. `explain` lists both values for VM 100 at the end of its output.
      - "On PMX2: `explain`"
    questions:
      downtime:
        question: How long was VM 100 down?
        why: Downtime runs from the power cut until the VM responds again, so it includes the boot.
        errors:
          container: That is container 101. It boots faster.
          data-loss: That is the data loss, not the downtime.
      delta:
        question: How many seconds of data is VM 100 missing on PMX2?
        why: Everything between the last replicated snapshot and the power cut is missing.
        errors:
          downtime: That is the downtime. The VM wrote nothing while it was down.
          sum: That includes the downtime. The VM stopped writing when the power failed.
    done: The guests restarted from the last replica. Anything they had written after it exists only on PMX1.
  hold:
    title: Hold back replication and HA
    task: Leave PMX1 off. On PMX2, disable the replication jobs 100-0 and 101-0. Set the HA resources `vm:100` and `ct:101` to `ignored`, so that they keep running but do not migrate back.
    warnings:
      off: You have powered on PMX1 too early, so replication may overwrite its disks. Reset the step.
      started: Both guests must keep running. Reset the step, and request the state `ignored`, which stops nothing.
    hints:
      - Edit each replication job and each HA resource. In the terminal, use `pvesr` for the jobs and `ha-manager set` for HA options.
      - "For each of the two guests: `pvesr disable JOB` and `ha-manager set RESOURCE --state ignored`"
    done: When PMX1 returns, neither a job nor a failback can overwrite its old disks.
  power-on:
    title: Bring PMX1 back
    task: Power on PMX1 and wait until it has rejoined the cluster.
    predict:
      question: PMX1 still has the old disk of VM 100. What will it do after booting?
      options:
        starts: Start the VM from that disk
        keeps: Keep the disk and start nothing
        deletes: Delete the disk
      why: HA has moved the configuration of the VM to PMX2. PMX1 learns this when it rejoins, before it may start any guest.
    warnings:
      held: Replication is enabled again and will overwrite the old disks on PMX1. Reset the step.
    hints:
      - Select “Power on PMX1”. `pvecm status` shows the votes.
    done: PMX1 does not start the guests, because PMX2 owns them now. A returning node does not delete their old disks either.
  rescue:
    title: Rescue the unreplicated data
    task: Open the terminal of PMX1. Rename `tank/vm-100-disk-0` there to `tank/old-vm-100-disk-0`, so that replication leaves it alone.
    warnings:
      held: Replication is enabled again and will overwrite the old disks on PMX1. Reset the step.
      live: You have renamed the disk that the VM is running from, on PMX2. Reset the step, and work on PMX1.
    hints:
      - A snapshot is not enough, because replication would remove it. The disk needs another name.
      - "On PMX1: `zfs rename tank/vm-100-disk-0 tank/old-vm-100-disk-0`"
    done: You can now look up the missing orders on the rescued disk and enter them again. The container’s dataset could be rescued the same way.
  replicate:
    title: Resume replication
    task: On PMX2, enable the jobs 100-0 and 101-0 and wait for their next run.
    warnings:
      rescued: The rescued disk is missing on PMX1, and with it the only copy of the missing data. Reset the step.
    hints:
      - "For both jobs: `pvesr enable JOB`, then `pvesr schedule-now JOB`"
    done: PMX1 has replicas again, and the rescued disk still holds the missing data. After a rename, replication has to send the whole disk.
  home:
    title: Migrate the guests back
    task: Migrate VM 100 and container 101 back to PMX1. Then hand both back to HA by setting their resources to `started`.
    hints:
      - "`qm migrate 100 PMX1 --online --with-local-disks`, `pct migrate 101 PMX1 --restart`, and for each guest `ha-manager set RESOURCE --state started`"
    done: HA protects both guests on PMX1 again. A VM can migrate live, whereas a container has to restart.
mistake:
  title: Powering on PMX1 too early
  task: Someone powers on PMX1 without disabling replication first.
  done: Everything is green, and the guests have even moved back by themselves. That has overwritten the old disks on PMX1, and with them the data from the last minutes before the failure.
wayBack:
  title: Keep what is still there
  task: Users have to re-enter the lost data. Save a copy of the current state first, for comparison.
  done: Next time, disable the replication jobs (`pvesr disable`) and have HA ignore the guests before you power on the node. Add this to your emergency procedure.
