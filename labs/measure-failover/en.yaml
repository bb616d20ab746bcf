title: Measure your own MTTR
intro: A failover does not always take the same time. Measure one in which the HA master survives and one in which it fails, and calculate your mean time to recovery (MTTR). The shop (VM 100, here named web1) runs under HA on PMX2 and is replicated to PMX1, which is the HA master.
afterFirstHour: In “Build a cluster”, you measured one failover. In this lab, you compare two, one of which also takes down the HA master, and calculate their mean.
onHardware: "Measure it on your cluster before it goes into production: pull the plug ten times and time each failover. The timeouts are the same, but your VM’s boot time will differ."
steps:
  other:
    title: Time the first failover
    task: Cut the power to PMX2 and wait until VM 100 responds on PMX1. Run the simulator command `explain` in its terminal to see the downtime.
    predict:
      question: How long will VM 100 be down?
      options:
        seconds: Less than a minute
        minutes: One to six minutes
        longer: More than six minutes
      why: PMX1 notices the failure within seconds, but must wait about two minutes for the lock of PMX2 to expire. Then the VM boots from its replica.
    warnings:
      failover: VM 100 was migrated, so there is no failover to measure. Reset the step and cut the power to PMX2.
      wrong-node: You have powered off PMX1, but VM 100 was running on PMX2. Reset the step and cut the power to PMX2.
    hints:
      - The clock pauses once the VM responds again. The downtime is at the end of the output of `explain`.
      - "On PMX1: `explain`"
    questions:
      downtime:
        question: How long was VM 100 down?
        why: Downtime runs from the power cut to the first response, including the boot.
    done: The HA master survived this failure. Most of the time that you measured went into waiting for the lock.
  back:
    title: Bring PMX2 back
    task: Power on PMX2. Wait until it has rejoined the cluster and has received a new replica of VM 100.
    warnings:
      job: VM 100 has no enabled replication job, so the next failover would not find its current data. Enable or create the job, or reset the step.
    hints:
      - A failed replication job is retried after five minutes. “Schedule now” (`pvesr schedule-now 100-0`) starts it sooner.
      - Select “Power on PMX2”. On PMX1, `pvecm status` shows the votes and `pvesr status` the replication.
    done: VM 100 stays on PMX1, which is also the master. Replication now runs from PMX1 to PMX2.
  master:
    title: Time the failure of the master
    task: Now cut the power to PMX1. Once VM 100 responds on PMX2, run `explain` in its terminal.
    predict:
      question: This time the HA master fails too. How will the downtime compare with the first?
      options:
        shorter: Clearly shorter
        same: About the same
        longer: Clearly longer
      why: If the master fails, the other node must first take over its role. Only then does it begin its 60-second wait before fencing.
    warnings:
      failover: VM 100 was migrated, so there is no failover to measure. Reset the step and cut the power to PMX1.
      wrong-node: You have powered off PMX2, but VM 100 was running on PMX1. Reset the step and cut the power to PMX1.
    hints:
      - Your first measurement is listed under the completed step 1. The time between failures is MTBF = MTTR · A / (1 − A), with A = 0.9999. A day has 86,400 s.
      - "`explain` shows the latest outage, `explain 2` the one before."
    questions:
      downtime:
        question: How long was VM 100 down?
        why: Downtime runs from the power cut to the first response, including the boot.
      mean:
        question: What is the mean of both outages?
        why: The mean of your two measurements is the MTTR.
        errors:
          sum: That is the sum. Divide it by two.
      mttf:
        question: How many days must pass between two such outages, on average, for an availability of 99.99 %?
        why: Solving the availability formula for the MTBF gives MTTR · A / (1 − A). At 99.99 %, that is about ten thousand times the MTTR.
        errors:
          hours: That is the time in hours. Convert it to days.
          three-nines: That is enough only for 99.9 %.
    done: You cannot choose which node fails. So promise the slower case, about four minutes, and not the mean that you have measured.
