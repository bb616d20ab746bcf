title: Set up and break replication
intro: A replica is only as recent as the last successful run. Replicate the shop (VM 100, here named W2016-BCST) to PMX2, make the runs fail with a full pool, and then repair the job.
afterFirstHour: "In “Build a cluster”, you created the same replication job and repaired it after SSH had been stopped. This lab adds a different fault: a full target pool."
onHardware: "The commands are the same. A dedicated network is worthwhile: Datacenter → Options → Migration Settings also applies to replication."
steps:
  job:
    title: Create the replication job
    task: Create a job that replicates VM 100 from PMX1 to PMX2 every five minutes. Wait for the first run. In the terminal, use `pvesr` and the job ID 100-0.
    warnings:
      other-interval: The job does not run every five minutes. Edit it and enter the schedule `*/5`, or run `pvesr update 100-0 --schedule '*/5'`.
      other-guest: Your job replicates container 101. Add one for VM 100. The ID of a job begins with that of its guest, so it will be 100-0.
      disabled: The job is disabled, so it never runs. Edit it and tick “Enabled”, or reset the step.
    hints:
      - The schedule `*/5` means “every five minutes”. Jobs always start on the full minute.
      - "`pvesr create-local-job JOB TARGET --schedule '*/5'`"
    done: The first run sends the whole disk, and later runs send only the changes. The job’s status is OK.
  break:
    title: Fill the target pool
    task: Simulate a full pool with a quota, which is a limit on space. In the terminal of PMX2, use `zfs set` to set the `quota` of tank to what it uses now. After the job’s next run, read `pvesr status` on PMX1.
    predict:
      question: What will happen to VM 100 when the pool on PMX2 is full?
      options:
        pauses: It pauses until there is space again.
        continues: It keeps running, and its replica falls behind.
        frees: It keeps running, and the job makes room on PMX2.
      why: Replication is asynchronous, so the VM never waits for PMX2. The job fails, and the replica gets older with every minute.
    goals:
      failed: Job 100-0 has run while the pool was full
    warnings:
      source: You have limited the pool on PMX1, where the VM runs. Run `zfs set quota=none tank` there, and set the quota on PMX2.
      target-off: PMX2 is down, which is a different fault from a full pool. Reset the step.
    hints:
      - "`zfs get -Hpo value used tank` prints the used space in bytes. ZFS rejects a smaller quota."
      - "On PMX2: `zfs set quota=$(zfs get -Hpo value used tank) tank`. On PMX1, `pvesr schedule-now 100-0` brings the next run forward."
    questions:
      failures:
        question: What is the FailCount of job 100-0 now?
        why: FailCount counts the failures since the last successful run.
    done: The job is retried after 5, 10 and 15 minutes, then every 30 minutes. A failing job does not stop the VM.
  mend:
    title: Repair replication
    task: Remove the quota on PMX2. Then trigger the job on PMX1 instead of waiting for the retry.
    hints:
      - The value `none` removes a quota.
      - "On PMX2: `zfs set quota=none POOL`. On PMX1: `pvesr schedule-now JOB`"
    done: The job’s status is OK again. As long as both nodes have a common snapshot, a job continues from there and sends only the changes.
mistake:
  title: Unmonitored replication
  task: The pool on PMX2 is full, and for more than half an hour nobody notices.
  done: If PMX1 failed now, you would lose more than half an hour of data instead of five minutes.
wayBack:
  title: Repair the job and set up alerts
  task: Free up space, trigger the job and set up notifications.
  done: Proxmox VE reports failed runs by email. Make sure that these messages reach somebody.
