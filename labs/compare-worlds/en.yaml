title: Compare four faults
intro: Simulate four faults on a single node, a dual node and Ceph, and compare downtime and data loss.
onHardware: "Rehearse F3 once a year in a maintenance window: pull the plug, time the outage and check for lost data. Check `pvesr status` weekly to catch F8."
steps:
  master:
    title: Compare two power cuts
    task: Select F3 in the simulation, then F4. PMX1 loses power in both. Note the downtimes.
    hints:
      - The simulation’s table shows the downtime of each setup.
      - F4 minus F3, in seconds.
    questions:
      longer:
        question: How much longer is the dual node down in F4?
        why: The master failed together with PMX1. First PMX2 has to become master, then fencing begins.
        errors:
          whole: That is the whole downtime in F4. Subtract the downtime in F3.
    done: "There is little you can do about it: whoever gets the lock first becomes master. Plan with the longer case."
  stuck:
    title: Data loss with stalled replication
    task: "Select F8: replication has been stalled for three hours when PMX1 fails. Read off the data loss."
    hints:
      - The client writes a record every second.
      - Divide the dual node’s lost records by 60.
    questions:
      lost:
        question: How many minutes of data does the dual node lose?
        why: Everything since the last successful run is lost, and that run was before replication stalled.
        errors:
          working: That is the loss when replication is working.
    done: The downtime is the same as in F3. If that is all you measure, the failover looks like a success.
  ransomware:
    title: Data loss from ransomware
    task: "Select F11: malware encrypts the guest’s files. Compare the data loss of the three setups."
    hints:
      - Look at the lost records, not at the downtime.
    questions:
      who:
        question: Which setup loses the least?
        options:
          same:
            text: All lose the same
            why: Replication and Ceph copy the encrypted files like any other change.
          ceph:
            text: Ceph
            why: Ceph has three copies, and all three are encrypted.
          dual-node:
            text: The dual node
            why: The next replication run sends the encrypted files.
    done: An earlier snapshot saved the data. An attacker can delete snapshots on the same system, so keep a backup elsewhere.
