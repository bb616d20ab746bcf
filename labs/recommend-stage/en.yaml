title: Recommend an architecture
intro: Two limits decide which architecture a business needs. Choose for three customers, and justify one recommendation.
onHardware: Get the RTO and RPO in writing, from the person who would bear the cost of an outage.
steps:
  match:
    title: Match the architectures
    task: For each customer, choose the simplest architecture that meets their limits for downtime (RTO) and data loss (RPO).
    hints:
      - To lose no data, all nodes must share storage that has every confirmed write. To be back within minutes, you need at least two nodes.
    questions:
      stage:
        question: Which architecture fits each customer?
        why: The best choice is the simplest one that meets both limits.
        pairs:
          archive:
            left: "Club archive: a day of downtime is acceptable, and a day’s work can be re-entered"
            right: Single node
            why: A spare machine and a backup meet both limits. Anything more only adds maintenance.
          haulier:
            left: "Haulier: lorries stop after 10 minutes, and 10 minutes of orders can be re-entered"
            right: ZFS dual node with QDevice
            why: A failover takes about four minutes, and frequent replication usually keeps the data loss below 10 minutes.
          tickets:
            left: "Ticket sales: after 10 minutes the customers leave, and no sale may be lost"
            right: Ceph with three nodes
            why: Ceph writes each sale to several nodes before it is confirmed. A redundant SAN would lose none either.
    done: The haulier and the ticket shop differ only in their RPO. That difference costs an extra server.
  interval:
    title: Calculate the replication interval
    task: The haulier may lose at most {rpo} minutes of data, and each replication takes {transfer} s to transfer. Work out how often it has to run.
    hints:
      - Interval = RPO − transfer time, rounded down.
    questions:
      minutes:
        question: What is the longest possible interval, in whole minutes?
        why: A crash can cost one interval plus one transfer, and together they must not exceed the RPO.
        errors:
          whole-rpo: A crash could then cost ten minutes plus one transfer.
    done: That holds only while every run succeeds. So choose a shorter interval, such as {usualInterval} minutes, and monitor the jobs.
  sentences:
    title: Justify the recommendation
    task: Put together the recommendation for the haulier.
    hints:
      - "Choose three sentences: on downtime, on data loss and on the alternatives."
    questions:
      choose:
        question: Which sentences belong in it?
        options:
          rto:
            text: “A ZFS dual node with QDevice brings the service back about four minutes after a server failure.”
            why: This names the architecture and shows that it meets the RTO.
          slogan:
            text: “It is highly available and state of the art.”
            why: This cannot be measured, and every vendor says it.
          rpo:
            text: “It replicates every {usualInterval} minutes, so a failure usually loses less than {usualLoss} minutes of data.”
            why: This names the interval and shows that it meets the RPO. It says “usually”, because a failed run makes the replica older.
          alternatives:
            text: “A single server would be down until it is repaired; Ceph would also meet both limits but needs a third server.”
            why: This explains why the alternatives were rejected.
          no-backup:
            text: “Backups are no longer needed.”
            why: Deletions are replicated too, so you still need backups.
    done: A good recommendation states the architecture, the RTO, the RPO and why the alternatives were rejected.
